package dev.drover.scheduler.constraints;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ColocationPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Expands colocation constraints into pairs of resources. */
public final class ColocationFacts {
  private final ConstraintNameResolver nameResolver;
  private final List<ColocationPair> pairs = new ArrayList<>();

  private ColocationFacts(ConstraintNameResolver nameResolver) {
    this.nameResolver = nameResolver;
  }

  /**
   * Expands all colocation constraints, in configuration order. Those with a score of 0 are
   * ignored.
   */
  public static List<ColocationPair> of(
      Configuration configuration, ConstraintNameResolver nameResolver) {
    ColocationFacts facts = new ColocationFacts(nameResolver);
    configuration.colocations().forEach(facts::add);
    return facts.pairs;
  }

  private void add(ColocationConstraint colocation) {
    if (!colocation.sets().isEmpty()) {
      addSets(colocation);
    } else if (colocation.dependent() != null && colocation.primary() != null) {
      addPairs(colocation, colocation.dependent(), colocation.primary());
    }
  }

  private void addPairs(ColocationConstraint colocation, String dependent, String primary) {

    Optional<List<String>> dependents = nameResolver.resolveAll(List.of(dependent));
    Optional<List<String>> primaries = nameResolver.resolveAll(List.of(primary));
    if (dependents.isEmpty() || primaries.isEmpty()) {
      return;
    }
    if (nameResolver.resolveMembers(dependent).isPresent()
        && nameResolver.resolveMembers(primary).isPresent()) {
      // If both sides are templates or tags, it is unclear which of their resources belong
      // together.
      return;
    }
    CommonValues common = new CommonValues(colocation.id(), colocation);
    for (String dependentResource : dependents.get()) {
      for (String primaryResource : primaries.get()) {
        add(
            common,
            colocation.score(),
            dependentResource,
            colocation.dependentRole(),
            primaryResource,
            colocation.primaryRole());
      }
    }
  }

  private void addSets(ColocationConstraint colocation) {
    ResourceSet previous = null;
    List<String> previousResources = List.of();
    for (ResourceSet set : colocation.sets()) {
      Optional<List<String>> resources = nameResolver.resolveAll(set.resources());
      if (resources.isEmpty()) {
        return;
      }
      addPairsWithinSet(colocation, set, resources.get());
      if (previous != null) {
        List<String> currentResources = resources.get();
        List<String> dependents =
            previousResources.subList(0, endMemberCount(previous, previousResources));
        List<String> primaries =
            currentResources.subList(
                currentResources.size() - endMemberCount(set, currentResources),
                currentResources.size());
        CommonValues common = new CommonValues(colocation.id(), colocation);
        for (String dependent : dependents) {
          for (String primary : primaries) {
            add(common, colocation.score(), dependent, previous.role(), primary, set.role());
          }
        }
      }
      previous = set;
      previousResources = resources.get();
    }
  }

  /**
   * Returns how many members of a set are colocated with the neighbouring set. One is enough for a
   * sequential set, because its members are colocated with each other.
   */
  private static int endMemberCount(ResourceSet set, List<String> resources) {
    return set.sequential() ? Math.min(1, resources.size()) : resources.size();
  }

  private void addPairsWithinSet(
      ColocationConstraint colocation, ResourceSet set, List<String> members) {
    if (!set.sequential()) {
      return;
    }
    CommonValues common = new CommonValues(set.id(), colocation);
    Score score = Objects.requireNonNullElse(set.score(), colocation.score());
    for (int i = 0; i < members.size(); i++) {
      String member = members.get(i);
      List<String> primaries =
          score.isNegative() ? membersToAvoid(members, member) : neighbourToFollow(set, members, i);
      primaries.forEach(primary -> add(common, score, member, set.role(), primary, set.role()));
    }
  }

  /** Returns all earlier members. A resource that is listed twice does not avoid itself. */
  private static List<String> membersToAvoid(List<String> members, String member) {
    return members.subList(0, members.indexOf(member));
  }

  /** Returns the neighbour with which a member is placed; none at the end of the chain. */
  private static List<String> neighbourToFollow(ResourceSet set, List<String> members, int index) {
    boolean followsPrevious = set.ordering() == null || "group".equalsIgnoreCase(set.ordering());
    int neighbour = followsPrevious ? index - 1 : index + 1;
    return neighbour >= 0 && neighbour < members.size()
        ? List.of(members.get(neighbour))
        : List.of();
  }

  /** Holds the values that all pairs of one constraint or set share. */
  private record CommonValues(String id, ColocationConstraint constraint) {}

  private void add(
      CommonValues common,
      Score score,
      String dependent,
      @Nullable Role dependentRole,
      String primary,
      @Nullable Role primaryRole) {
    if (!score.equals(Score.ZERO)) {
      pairs.add(
          new ColocationPair(
              common.id(),
              dependent,
              ConstraintRoles.forColocation(dependentRole),
              primary,
              ConstraintRoles.forColocation(primaryRole),
              Objects.requireNonNullElse(common.constraint().nodeAttribute(), Colocation.NODE),
              score,
              common.constraint().influence()));
    }
  }

  /** Returns the pair that rules concluded a colocation from. */
  public static ColocationPair pairOf(Colocation colocation) {
    return new ColocationPair(
        colocation.id(),
        colocation.dependent(),
        colocation.dependentRole(),
        colocation.primary(),
        colocation.primaryRole(),
        colocation.nodeAttribute(),
        colocation.score(),
        colocation.influence());
  }

  /** Returns whether a colocation counts as the conclusion from a configured pair. */
  public static boolean isConcludedFrom(Colocation colocation, ColocationPair pair) {
    return pairOf(colocation).equals(pairOf(pair.withInfluence(colocation.influence())));
  }
}
