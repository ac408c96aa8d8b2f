package dev.drover.change.edit;

import dev.drover.format.yaml.YamlNode;
import java.util.List;

/** The kinds of constraints in a cluster file, by their keys. */
public enum ConstraintKind {
  LOCATION("Location Constraints", "locate", "locate-pattern", "locate-sets"),
  ORDER("Ordering Constraints", "order", "order-sets"),
  COLOCATION("Colocation Constraints", "colocate", "colocate-sets"),
  TICKET("Ticket Constraints", "ticket"),
  UNKNOWN("Other Constraints");

  private final String title;
  private final List<String> keys;

  ConstraintKind(String title, String... keys) {
    this.title = title;
    this.keys = List.of(keys);
  }

  /** Returns the heading of a list of such constraints. */
  public String title() {
    return title;
  }

  public static ConstraintKind of(YamlNode constraint) {
    if (constraint instanceof YamlNode.Mapping map) {
      for (ConstraintKind kind : values()) {
        if (kind.keys.stream().anyMatch(map.entries()::containsKey)) {
          return kind;
        }
      }
    }
    return UNKNOWN;
  }
}
