package dev.drover.format.yaml;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the parts of a configuration that a valid cluster file cannot contain. */
final class Omissions {
  private final Set<String> descriptions = new LinkedHashSet<>();
  private final boolean keepsInvalidParts;

  /**
   * Creates an empty collection.
   *
   * @param keepsInvalidParts whether to write whatever has a form in a cluster file, valid or not
   */
  Omissions(boolean keepsInvalidParts) {
    this.keepsInvalidParts = keepsInvalidParts;
  }

  boolean keepsInvalidParts() {
    return keepsInvalidParts;
  }

  /** Adds a part that is left out. */
  void add(String description) {
    descriptions.add(description);
  }

  List<String> descriptions() {
    return List.copyOf(descriptions);
  }
}
