package dev.drover.scheduler;

import dev.drover.model.Role;
import dev.drover.model.fact.Active;
import dev.drover.model.fact.Ban;
import dev.drover.model.fact.BanUntil;
import dev.drover.model.fact.Cause;
import dev.drover.model.fact.ConditionHolds;
import dev.drover.model.fact.DeferredDisplacement;
import dev.drover.model.fact.LastFencing;
import dev.drover.model.fact.LastLocation;
import dev.drover.model.fact.MustStop;
import dev.drover.model.fact.PastMove;
import dev.drover.model.fact.Placed;
import dev.drover.model.fact.PrefersNode;
import dev.drover.model.fact.RecheckAt;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.fact.StartNotBefore;
import dev.drover.model.fact.WaitsForRole;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.DoubleRuns;
import dev.drover.model.status.GuardedResources;
import dev.drover.model.status.TrackedCondition;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.scheduler.facts.NodeTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the waits that rules conclude into bans, withheld starts and the time of the next decision.
 * No rule does this, so that no policy can disable waits.
 */
final class WaitFacts {
  /** The end of the year 9999; a later time cannot be shown as a date. */
  private static final long LATEST_TIME = 253_402_300_799L;

  /** The limit for the name and subject of a condition together. */
  private static final int MAX_TEXT = 256;

  private final RuleSession session;
  private final NodeTable nodes;
  private final ClusterMemory memory;
  private final Instant now;
  private final Set<Wait> waits = new LinkedHashSet<>();

  /** The inserted facts, by the wait that implies them. */
  private final Map<Object, List<Object>> implied = new HashMap<>();

  WaitFacts(RuleSession session, NodeTable nodes, ClusterMemory memory, Instant now) {
    this.session = session;
    this.nodes = nodes;
    this.memory = memory;
    this.now = now;
  }

  /** Inserts a ban for each {@link BanUntil} that has not ended. */
  void insertBans() {
    checkResources(session.values(BanUntil.class, BanUntil::resource));
    List<BanUntil> bans =
        sorted(BanUntil.class).filter(ban -> applies(ban.resource(), ban.time())).toList();
    Map<String, List<Resource>> byName = bans.isEmpty() ? Map.of() : resourcesByName();
    for (BanUntil ban : bans) {
      Instant until = toInstant(ban.time());
      waits.add(new Wait(ban.resource(), nodes.nameOf(ban.node()), until, ban.reason()));
      String reason = "%s (until %s)".formatted(ban.reason(), until);
      List<Resource> named = byName.getOrDefault(ban.resource(), List.of());
      insert(ban, named.stream().map(each -> new Ban(each.id(), ban.node(), reason)));
    }
    GuardedResources guarded = memory.guarded();
    if (guarded != null) {
      new PolicyGuard(session, guarded).keepPlaces();
    }
  }

  /** Returns each {@link StartNotBefore} that has not ended. */
  List<StartNotBefore> findPendingStarts() {
    return sorted(StartNotBefore.class)
        .filter(wait -> applies(wait.resource(), wait.time()))
        .toList();
  }

  /** Returns the facts that the waits have led to. */
  Set<Object> insertedFacts() {
    return implied.values().stream().flatMap(List::stream).collect(Collectors.toSet());
  }

  /** Withholds the starts and promotions for each {@link StartNotBefore} that has not ended. */
  void insertWithheldStarts() {
    checkResources(session.values(StartNotBefore.class, StartNotBefore::resource));
    List<StartNotBefore> pending = findPendingStarts();
    GuardedResources guarded = memory.guarded();
    if (pending.isEmpty() && guarded == null) {
      return;
    }
    Map<String, List<Starting>> starting = startingPrimitivesByName();
    if (guarded != null) {
      PolicyGuard guard = new PolicyGuard(session, guarded);
      Stream<Starting> withheld =
          guard.select().flatMap(each -> starting.getOrDefault(each.id(), List.of()).stream());
      insert(guarded, withheld.distinct().map(each -> each.withhold(PolicyGuard.REASON)));
      guard.blockRestarts();
    }
    for (StartNotBefore wait : pending) {
      Instant until = toInstant(wait.time());
      List<Starting> withheld = starting.getOrDefault(wait.resource(), List.of());
      if (!withheld.isEmpty()) {
        waits.add(new Wait(wait.resource(), null, until, wait.reason()));
        String reason = "%s (waits until %s)".formatted(wait.reason(), until);
        insert(wait, withheld.stream().map(each -> each.withhold(reason)));
        insert(wait, withheld.stream().map(each -> each.toWait(reason)));
      }
    }
  }

  /** Draws each waiting resource, and the one that it does not displace yet, to their node. */
  void insertPreferences(DeferredDisplacements deferred) {
    Set<PrefersNode> inserted = new HashSet<>();
    for (DeferredDisplacement fact : deferred.facts()) {
      insert(fact, DeferredDisplacements.preferences(fact).filter(inserted::add));
    }
  }

  /** Withholds all members of each resource that leaves its node to another one while it waits. */
  void withholdCompanions(DeferredDisplacements deferred) {
    for (DeferredDisplacement fact : deferred.facts()) {
      insert(
          fact,
          deferred
              .findCompanions(fact, session)
              .map(each -> new Starting(each, fact.node(), fact.role() == Role.PROMOTED))
              .map(starting -> starting.withhold(fact.reason())));
    }
  }

  /**
   * Fails the decision if a wait names an unknown resource, even if the wait is over. A resource
   * that was just removed is no mistake, because rules still find it in the memory.
   */
  private void checkResources(Set<String> names) {
    if (!names.isEmpty()) {
      names.removeAll(InvalidConclusionFinder.resourceNames(session));
      names.removeAll(memory.locations().keySet());
      memory.lastStarts().forEach(start -> names.remove(start.resource()));
    }
    if (!names.isEmpty()) {
      throw new IllegalArgumentException(
          "a rule refers to the unknown resource `" + Collections.min(names) + "`");
    }
  }

  /** A primitive that is to start, or that runs and is only to be promoted. */
  private record Starting(String resource, String node, boolean isOnlyPromoted) {
    WaitsForRole toWait(String reason) {
      return new WaitsForRole(
          resource, node, isOnlyPromoted ? Role.PROMOTED : Role.STARTED, reason);
    }

    Object withhold(String reason) {
      return isOnlyPromoted
          ? new RoleBlocked(resource, Role.PROMOTED, Cause.about(Cause.Kind.NOT_ALLOWED, reason))
          : new StartNotAllowed(resource, reason);
    }
  }

  /** Returns the primitives that are to start or be promoted, by their names and their parents'. */
  private Map<String, List<Starting>> startingPrimitivesByName() {
    Map<String, Resource> resources =
        session.index(Resource.class, Resource::id, Function.identity());
    Map<List<String>, Role> roles =
        session.index(
            Active.class, active -> List.of(active.resource(), active.node()), Active::role);
    Set<String> restarting = session.values(MustStop.class, MustStop::resource);
    Map<String, List<Starting>> byName = new HashMap<>();
    for (Placed placed : sorted(Placed.class).filter(Placed::hasNode).toList()) {
      Role role = roles.get(List.of(placed.resource(), placed.node()));
      boolean isPromotion = placed.role() == Role.PROMOTED && role != Role.PROMOTED;
      if (role == null || isPromotion || restarting.contains(placed.resource())) {
        Starting starting =
            new Starting(
                placed.resource(),
                placed.node(),
                role != null && !restarting.contains(placed.resource()));
        for (Resource each = resources.get(placed.resource());
            each != null;
            each = resources.get(each.parent())) {
          addByName(byName, each, starting);
        }
      }
    }
    return byName;
  }

  private Map<String, List<Resource>> resourcesByName() {
    Map<String, List<Resource>> byName = new HashMap<>();
    for (Resource resource : sorted(Resource.class).toList()) {
      addByName(byName, resource, resource);
    }
    return byName;
  }

  private static <T> void addByName(Map<String, List<T>> byName, Resource resource, T value) {
    Stream.of(resource.id(), resource.baseName())
        .distinct()
        .forEach(name -> byName.computeIfAbsent(name, first -> new ArrayList<>()).add(value));
  }

  private <T> Stream<T> sorted(Class<T> type) {
    return session.facts(type).stream().sorted(Comparator.comparing(Object::toString));
  }

  private void insert(Object wait, Stream<?> facts) {
    List<Object> all = List.copyOf(facts.toList());
    implied.computeIfAbsent(wait, first -> new ArrayList<>()).addAll(all);
    session.insertAll(all);
  }

  /** Whether a wait has not ended, and no operator has skipped it. */
  private boolean applies(String resource, long time) {
    ClusterMemory.SkippedWaits skipped = memory.skippedWaits().get(resource);
    return time > now.getEpochSecond()
        && (skipped == null || !skipped.ends().contains(toInstant(time).toEpochMilli()));
  }

  private static Instant toInstant(long seconds) {
    return Instant.ofEpochSecond(Math.min(seconds, LATEST_TIME));
  }

  /** Returns the waits, and when the next one ends. */
  TimedWaits toTimedWaits(List<HandoverWait> handovers) {
    Stream<Instant> rechecks =
        session.facts(RecheckAt.class).stream()
            .filter(recheck -> recheck.time() > now.getEpochSecond())
            .map(recheck -> toInstant(recheck.time()));
    return new TimedWaits(
        waits.stream().sorted(Comparator.comparing(Wait::until)).toList(),
        Stream.concat(waits.stream().map(Wait::until), rechecks)
            .min(Comparator.naturalOrder())
            .orElse(null),
        session.isReadByRules(LastFencing.class),
        session.isReadByRules(LastLocation.class) || session.isReadByRules(PastMove.class),
        findConditions(),
        handovers);
  }

  private Set<ConditionHolds> findConditions() {
    if (memory.guarded() != null) {
      // A policy that fails because of a condition must not get past its failure by forgetting it.
      return Stream.concat(
              memory.trackedConditions().stream()
                  .filter(TrackedCondition::isTrue)
                  .map(TrackedCondition::toFact),
              session.facts(ConditionHolds.class).stream().filter(DoubleRuns::isDoubleRun))
          .collect(Collectors.toSet());
    }
    List<ConditionHolds> all = session.facts(ConditionHolds.class);
    if (all.size() > TrackedCondition.MAX_COUNT
        || all.stream()
            .anyMatch(each -> each.name().length() + each.subject().length() > MAX_TEXT)) {
      String limit =
          "at most %d, of up to %d characters".formatted(TrackedCondition.MAX_COUNT, MAX_TEXT);
      throw new InvalidRulesException(RuleProblem.of("rules", "ConditionHolds", limit, null));
    }
    return Set.copyOf(all);
  }

  /** Adds the inserted facts to the rules' conclusions, each with the rule of its wait. */
  List<Conclusion> addTo(List<Conclusion> conclusions) {
    List<Conclusion> all = new ArrayList<>(conclusions);
    for (Conclusion wait : conclusions) {
      implied
          .getOrDefault(wait.fact(), List.of())
          .forEach(fact -> all.add(new Conclusion(fact, wait.rule(), wait.sources())));
    }
    return all;
  }
}
