package dev.drover.rules.migration.fact;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Shares equal sets of {@link DependencyType}: very many facts use the few sets in the rules. */
final class DependencyTypeSetInterner {
  private static final Map<Set<DependencyType>, Set<DependencyType>> SHARED =
      new ConcurrentHashMap<>();

  private DependencyTypeSetInterner() {}

  /**
   * Returns the shared set that equals the given one. It keeps the order of the enum, so that every
   * run prints it alike.
   */
  static Set<DependencyType> intern(Set<DependencyType> dependencyTypes) {
    Set<DependencyType> known = SHARED.get(dependencyTypes);
    if (known == null) {
      known = Collections.unmodifiableSet(EnumSet.copyOf(dependencyTypes));
      SHARED.put(known, known);
    }
    return known;
  }
}
