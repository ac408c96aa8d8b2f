package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.Map;

/**
 * Describes a primitive once, however many instances it has. A removed primitive has this fact as
 * long as a node has a history of it.
 *
 * @param name the name without instance number
 * @param standard the agent standard, such as {@code ocf} or {@code stonith}
 * @param promotable whether it is part of a promotable clone
 * @param hasLauncher whether it runs inside another resource
 * @param remoteConnection whether it is a connection to a remote node
 * @param options its options by name, as in {@link Resource}
 */
@InputFact(from = Stage.ASSESS)
public record ConfiguredPrimitive(
    String name,
    String standard,
    boolean promotable,
    boolean hasLauncher,
    boolean remoteConnection,
    Map<String, String> options)
    implements HasOptions {
  /** Uses only the name, which is unique, because facts are looked up very often. */
  @Override
  public int hashCode() {
    return name.hashCode();
  }

  /** The role of the primitive if it runs and is not promoted. */
  public Role activeRole() {
    return promotable ? Role.UNPROMOTED : Role.STARTED;
  }

  @Override
  public String toString() {
    return "configured " + name;
  }
}
