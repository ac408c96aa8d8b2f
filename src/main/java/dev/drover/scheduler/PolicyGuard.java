package dev.drover.scheduler;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.Active;
import dev.drover.model.fact.Ban;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.ConfiguredPrimitive;
import dev.drover.model.fact.Node;
import dev.drover.model.fact.PromotionScoreOnNode;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.ScoreOnNode;
import dev.drover.model.status.GuardedResources;
import dev.drover.rules.RuleSession;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Inserts the facts that keep resources from starting while their policy fails. */
final class PolicyGuard {
  static final String REASON = "the failed policy";

  private final RuleSession session;
  private final GuardedResources guarded;

  PolicyGuard(RuleSession session, GuardedResources guarded) {
    this.session = session;
    this.guarded = guarded;
  }

  /** Returns the guarded resources. A name that does not exist may mean any service. */
  Stream<Resource> select() {
    boolean isAll =
        guarded.equals(GuardedResources.ALL)
            || !InvalidConclusionFinder.resourceNames(session).containsAll(guarded.resources());
    // Fencing and stops need the devices, and the connections to nodes.
    Map<String, Boolean> isConnection =
        session.index(
            ConfiguredPrimitive.class,
            ConfiguredPrimitive::name,
            ConfiguredPrimitive::remoteConnection);
    Predicate<Resource> isService =
        each ->
            each.isPrimitive()
                && !each.standard().equals("stonith")
                && !isConnection.getOrDefault(each.id(), false);
    return resources()
        .filter(each ->
            (isAll && isService.test(each))
                || Stream.of(each.id(), each.baseName()).anyMatch(guarded.resources()::contains)
                || guarded.options().stream().anyMatch(each::has));
  }

  /**
   * A resource that may not start or be promoted must not leave a usable node, give up its role to
   * another instance, or displace others elsewhere.
   */
  void keepPlaces() {
    Set<List<String>> places = findPlaces(active -> true);
    Set<List<String>> promoted = findPlaces(active -> active.role() == Role.PROMOTED);
    Set<String> tops = new TreeSet<>(select().map(Resource::outermost).toList());
    // A ban would keep nodes from using a fencing device.
    resources()
        .filter(each -> each.standard().equals("stonith"))
        .forEach(device -> tops.remove(device.outermost()));
    Set<String> promotable =
        resources()
            .filter(Resource::promotable)
            .map(Resource::outermost)
            .collect(Collectors.toSet());
    List<Object> facts = new ArrayList<>();
    for (String node : new TreeSet<>(session.values(Node.class, Node::id))) {
      for (String top : tops) {
        List<String> place = List.of(top, node);
        if (!places.contains(place)) {
          facts.add(new Ban(top, node, REASON));
          continue;
        }
        // In an opt-in cluster, only the policy may have allowed this node.
        facts.add(new ScoreOnNode(top, node, Score.ZERO, REASON));
        if (promotable.contains(top) && !promoted.contains(place)) {
          facts.add(new PromotionScoreOnNode(top, node, Score.MINUS_INFINITY, REASON));
        }
      }
    }
    session.insertAll(facts);
  }

  /** Returns the outermost resource and the node of some active primitives. */
  private Set<List<String>> findPlaces(Predicate<Active> isWanted) {
    Map<String, String> outermost =
        session.index(Resource.class, Resource::id, Resource::outermost);
    return session.facts(Active.class).stream()
        .filter(isWanted)
        .map(active -> List.of(outermost.getOrDefault(active.resource(), ""), active.node()))
        .collect(Collectors.toSet());
  }

  /** Blocks running resources too, because only their actions show which restart with others. */
  void blockRestarts() {
    Set<String> ids = select().map(Resource::id).collect(Collectors.toSet());
    Cause cause = Cause.about(Cause.Kind.NOT_ALLOWED, REASON);
    session.insertAll(
        resources()
            .filter(Resource::isPrimitive)
            .filter(each ->
                Stream.of(each.id(), each.parent(), each.outermost()).anyMatch(ids::contains))
            .flatMap(each ->
                Stream.of(Role.STARTED, Role.PROMOTED)
                    .map(role -> new RoleBlocked(each.id(), role, cause)))
            .toList());
  }

  private Stream<Resource> resources() {
    return session.facts(Resource.class).stream().sorted(Comparator.comparing(Resource::id));
  }
}
