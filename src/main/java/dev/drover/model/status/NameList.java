package dev.drover.model.status;

import java.util.Collection;
import java.util.List;

/** The names of primitives in a {@link NodeFlag}, separated by spaces. */
public record NameList(String text) {
  public static final NameList ALL = new NameList("*");
  public static final NameList NONE = new NameList("");

  public static NameList of(Collection<String> primitives) {
    return new NameList(String.join(" ", primitives));
  }

  public boolean contains(String primitive) {
    return text.equals(ALL.text) || List.of(text.split(" ")).contains(primitive);
  }
}
