package dev.drover.model.status;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The names of primitives in a {@link NodeFlag}, separated by spaces. */
public record NameList(String text) {
  public static final NameList ALL = new NameList("*");
  public static final NameList NONE = new NameList("");

  public static NameList of(Collection<String> primitives) {
    return new NameList(String.join(" ", primitives));
  }

  /** Returns a copy with or without a name; null if no name is left. */
  public @Nullable NameList with(String name, boolean isListed) {
    Set<String> names = new TreeSet<>(List.of(text.split(" ", -1)));
    names.remove("");
    names.remove(name);
    if (isListed) {
      names.add(name);
    }
    return names.isEmpty() ? null : of(names);
  }

  public boolean contains(String primitive) {
    return text.equals(ALL.text) || List.of(text.split(" ")).contains(primitive);
  }
}
