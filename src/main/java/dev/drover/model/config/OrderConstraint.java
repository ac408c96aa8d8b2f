package dev.drover.model.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Requires one action to come before another.
 *
 * @param first the resource whose action comes first; null if there are sets
 * @param firstAction {@code start}, {@code stop}, {@code promote} or {@code demote}; null for
 *     {@code start}
 * @param then the resource whose action follows; null if there are sets
 * @param thenAction null for the default: see {@link DefaultOrderActions}
 * @param kind {@code Mandatory}, {@code Optional} or {@code Serialize}; null for the default
 * @param symmetrical whether the opposite actions have the opposite order; null for the default of
 *     the kind
 * @param requireAll whether restarts of all instances of a first clone count; null if not stated,
 *     which means true
 * @param sets the resource sets, in the order of the configuration; empty for a constraint on two
 *     resources
 */
public record OrderConstraint(
    String id,
    @Nullable String first,
    @Nullable String firstAction,
    @Nullable String then,
    @Nullable String thenAction,
    @Nullable String kind,
    @Nullable Boolean symmetrical,
    @Nullable Boolean requireAll,
    List<ResourceSet> sets) {
  OrderConstraint withThenAction(@Nullable String action) {
    return new OrderConstraint(
        id, first, firstAction, then, action, kind, symmetrical, requireAll, sets);
  }
}
