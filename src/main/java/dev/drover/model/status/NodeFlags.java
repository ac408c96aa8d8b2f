package dev.drover.model.status;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the flags and claims of a node, in its recorded state or in a draft. */
public interface NodeFlags {
  /** Returns the stored form, which also has the unknown flags of CIBs and of later releases. */
  Map<String, String> flags();

  /** Whether a flag is stored, with any value. */
  default boolean has(NodeFlag<?> flag) {
    return flags().containsKey(flag.name());
  }

  /** Returns the value of a flag; null if it is missing or invalid. */
  default <T> @Nullable T get(NodeFlag<T> flag) {
    String text = flags().get(flag.name());
    return text == null ? null : flag.parser().apply(text);
  }

  default <T> T get(NodeFlag<T> flag, T fallback) {
    return Objects.requireNonNullElse(get(flag), fallback);
  }

  /** Returns the claims of the matching primitives. */
  default List<Claim> claims(Predicate<String> primitives) {
    return Claim.of(flags(), primitives);
  }

  default @Nullable Claim findClaim(String resource) {
    return Claim.find(flags(), resource);
  }

  /** Whether the cluster leaves a primitive alone on this node. */
  default boolean isUnmanaged(String primitive) {
    return get(NodeFlag.UNMANAGED_RESOURCES, NameList.NONE).contains(primitive);
  }

  /** Whether a primitive is not known to have been configured beside a removed, claimed one. */
  default boolean isNewSinceRemoval(String primitive) {
    return !get(NodeFlag.CONFIGURED_AT_REMOVAL, NameList.NONE).contains(primitive);
  }
}
