package dev.drover.analysis.switchover;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.fact.Colocation;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.SwitchoverId;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Creates the record of a switchover, and chooses the primitives that it watches. */
final class SwitchoverRecords {
  private SwitchoverRecords() {}

  /**
   * Returns the record of a switchover that begins now.
   *
   * @param plan the decision without the switchover
   * @param outcome the decision that is expected with it
   */
  static SwitchoverRecord create(
      SwitchoverId id,
      @Nullable Duration watch,
      ExecutableDecision plan,
      Decision outcome,
      ClusterState state,
      Instant now) {
    SwitchedService service = SwitchedService.find(plan.decision(), id.resource()).orElseThrow();
    List<String> parts = findParts(service, plan.configuredColocations());
    SortedMap<String, String> checkTimes =
        readTimes(state, id.node(), parts, List.of(CheckConfig.FAILED_AT, CheckConfig.PASSED_AT));
    // What has its role on the target already will not report another pass.
    service
        .all()
        .filter(each -> each.presentNodes().contains(id.node()))
        .flatMap(each -> each.primitiveNames().stream())
        .forEach(part -> checkTimes.remove(CheckConfig.PASSED_AT + part));
    return new SwitchoverRecord(
        service.presentNodes().get(0),
        id.node(),
        now.toEpochMilli(),
        id.endsAt(),
        parts,
        findPlaced(parts, service.in(outcome), id.node()),
        findDatabases(
            service,
            parts,
            state,
            clone ->
                !clone.presentNodes().contains(id.node())
                    && clone.in(outcome).nextNodes().contains(id.node())),
        checkTimes,
        watch == null ? null : watch.toMillis(),
        false,
        null,
        null);
  }

  /**
   * Infers a missing record from the last move, as for a switchover in data of release 0.5.0.
   *
   * @param begunAt null to take the time of that move
   */
  static SwitchoverRecord infer(
      SwitchoverId id, @Nullable Long begunAt, ExecutableDecision plan, ClusterState state) {
    SwitchedService service = SwitchedService.find(plan.decision(), id.resource()).orElseThrow();
    List<String> parts = findParts(service, plan.configuredColocations());
    Optional<Location> last = service.findLastLocation(state);
    String source = last.map(location -> nodeBefore(id.node(), location)).orElse(id.node());
    return new SwitchoverRecord(
        source,
        id.node(),
        Objects.requireNonNullElse(begunAt, last.map(Location::since).orElse(0L)),
        id.endsAt(),
        parts,
        findPlaced(parts, service, id.node()),
        findDatabases(
            service,
            parts,
            state,
            clone ->
                clone.name().equals(service.name())
                    || clone
                        .findLastLocation(state)
                        .filter(at ->
                            at.node().equals(id.node()) && nodeBefore(id.node(), at).equals(source))
                        .isPresent()),
        readTimes(state, id.node(), parts, List.of(CheckConfig.FAILED_AT)),
        null,
        false,
        null,
        null);
  }

  private static List<String> findPlaced(List<String> parts, SwitchedService service, String node) {
    return parts.stream().filter(part -> service.placedNodesOf(part).contains(node)).toList();
  }

  /** Each promotable clone counts as a database, unless it is a signer with a handover. */
  private static List<String> findDatabases(
      SwitchedService service,
      List<String> parts,
      ClusterState state,
      Predicate<SwitchedService> movesRole) {
    List<String> signers =
        SignerConfig.in(state.configuration()).stream().map(SignerConfig::resource).toList();
    return service
        .all()
        .filter(SwitchedService::isPromotable)
        .filter(each -> !Collections.disjoint(each.primitiveNames(), parts))
        .filter(each -> Collections.disjoint(each.primitiveNames(), signers))
        .filter(movesRole)
        .map(SwitchedService::name)
        .toList();
  }

  private static String nodeBefore(String target, Location last) {
    return last.node().equals(target) && !last.moves().isEmpty()
        ? last.moves().get(last.moves().size() - 1).source()
        : last.node();
  }

  /** Returns the primitives of a service, of those that follow it, and of all that these need. */
  private static List<String> findParts(SwitchedService service, List<Colocation> colocations) {
    Map<String, String> owners = new HashMap<>();
    for (SwitchedService each : service.all().toList()) {
      each.resource().selfAndDescendants().forEach(part -> owners.put(part.id(), each.name()));
    }
    Map<String, List<String>> dependents = new HashMap<>();
    Map<String, List<String>> primaries = new HashMap<>();
    for (Colocation colocation : colocations) {
      String dependent = owners.get(colocation.dependent());
      String primary = owners.get(colocation.primary());
      if (dependent != null && primary != null && colocation.score().isInfinity()) {
        dependents.computeIfAbsent(primary, name -> new ArrayList<>()).add(dependent);
        primaries.computeIfAbsent(dependent, name -> new ArrayList<>()).add(primary);
      }
    }
    Set<String> related =
        findReachable(findReachable(Set.of(service.name()), dependents), primaries);
    return service
        .all()
        .filter(each -> related.contains(each.name()))
        .flatMap(each -> each.nextPrimitives().stream())
        .sorted()
        .toList();
  }

  private static Set<String> findReachable(Set<String> start, Map<String, List<String>> edges) {
    Set<String> reached = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(start);
    while (!open.isEmpty()) {
      String name = open.remove();
      if (reached.add(name)) {
        open.addAll(edges.getOrDefault(name, List.of()));
      }
    }
    return reached;
  }

  private static SortedMap<String, String> readTimes(
      ClusterState state, String node, List<String> parts, List<String> prefixes) {
    SortedMap<String, String> times =
        new TreeMap<>(state.status().findNode(node).map(NodeState::attributes).orElse(Map.of()));
    Set<String> names = new HashSet<>();
    prefixes.forEach(prefix -> parts.forEach(part -> names.add(prefix + part)));
    times.keySet().retainAll(names);
    return times;
  }
}
