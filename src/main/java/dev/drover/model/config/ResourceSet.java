package dev.drover.model.config;

import dev.drover.model.Role;
import dev.drover.model.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lists resources that a constraint names together.
 *
 * @param resources the names of resources, templates or tags
 * @param sequential whether each member depends on the one before it
 * @param requireAll whether the next set needs all members of this one, or any one of them
 * @param action for orders: the action; null for {@code start}
 * @param role for other constraints: the role; null for all
 * @param score for colocations and locations: the score; null for that of the constraint
 * @param ordering for colocations: {@code group} or {@code listed}, the direction in which members
 *     depend on each other; null for {@code group}
 * @param kind for orders: the kind; null for that of the constraint
 * @param orderedAtEndsOnly for orders: whether neighbouring sets are ordered only relative to the
 *     first and last member, and not to every member
 */
public record ResourceSet(
    String id,
    List<String> resources,
    boolean sequential,
    boolean requireAll,
    @Nullable String action,
    @Nullable Role role,
    @Nullable Score score,
    @Nullable String ordering,
    @Nullable String kind,
    boolean orderedAtEndsOnly) {}
