package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Banned;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Configured;
import dev.drover.explanation.reason.Reason.Effect;
import dev.drover.explanation.reason.Reason.Failure;
import dev.drover.explanation.reason.Reason.FailureCount;
import dev.drover.explanation.reason.Reason.FatalFailure;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.OwnRule;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.Ban;
import dev.drover.model.fact.BanUntil;
import dev.drover.model.fact.Blocked;
import dev.drover.model.fact.ClassifiedResult;
import dev.drover.model.fact.ClassifiedResult.Outcome;
import dev.drover.model.fact.FailureResponse;
import dev.drover.model.fact.Frozen;
import dev.drover.model.fact.HasReason;
import dev.drover.model.fact.HeldWithoutFencing;
import dev.drover.model.fact.HistorySummary;
import dev.drover.model.fact.InMaintenance;
import dev.drover.model.fact.LacksTicket;
import dev.drover.model.fact.LeftAsIs;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.fact.LockedToNode;
import dev.drover.model.fact.ManagementSuspended;
import dev.drover.model.fact.MustNotBePlaced;
import dev.drover.model.fact.NodeHealth;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.Pinned;
import dev.drover.model.fact.PromotionNotAllowed;
import dev.drover.model.fact.Quorum;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.RoleLimit;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.fact.StartNotBefore;
import dev.drover.model.fact.Stays;
import dev.drover.model.fact.TargetRole;
import dev.drover.model.fact.TicketUnusable;
import dev.drover.model.fact.TotalFailCount;
import dev.drover.model.fact.TrueSince;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.DoubleRuns;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.rules.Conclusion;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the derivation of a fact why it was concluded.
 *
 * <p>A user's rule is the reason itself. Otherwise it is the nearest fact behind the conclusion
 * that is an event or a state, with the options that the rules in between have read.
 */
final class FactExplainer {
  /** Facts behind more rules than these are too far away to explain a conclusion in one clause. */
  private static final int MAX_DISTANCE = 3;

  /** The end of the year 9999; a later time cannot be shown as a date. */
  static final long LATEST_TIME = 253_402_300_799L;

  private final ExplanationContext context;

  FactExplainer(ExplanationContext context) {
    this.context = context;
  }

  /** Returns why rules have concluded a fact that applies on all nodes. */
  Reason explain(Object fact) {
    Effect effect = effectOf(fact);
    Reason derived = derive(fact);
    return findOwnRule(fact, effect, "", derived).orElse(derived).citing(List.of(fact));
  }

  private static Effect effectOf(Object fact) {
    boolean limitsPromotion =
        fact instanceof PromotionNotAllowed
            || (fact instanceof RoleLimit limit && limit.role() != Role.STOPPED);
    if (limitsPromotion) {
      return Effect.PREVENTS_PROMOTION;
    }
    if (fact instanceof StartNotAllowed || fact instanceof RoleBlocked || fact instanceof Frozen) {
      return Effect.HOLDS_BACK;
    }
    if (fact instanceof Stays || fact instanceof Pinned || fact instanceof LeftAsIs) {
      return Effect.LEAVES;
    }
    return Effect.STOPS;
  }

  /** Returns why rules keep a resource, or its promoted role, away from a node. */
  Reason explainBan(Object fact, Effect effect, String node) {
    Reason derived = derive(fact);
    boolean namesNode = derived.all().anyMatch(each -> isAboutNode(each, node));
    Reason ban = namesNode ? derived : new Banned(derived, effect, node);
    return findOwnRule(fact, fact instanceof AvoidsNode ? Effect.REPELS : effect, node, ban)
        .orElseGet(() -> new Noted(ban, context.health.findNotes(fact)))
        .citing(List.of(fact));
  }

  private static boolean isAboutNode(Reason reason, String node) {
    return (reason instanceof About about && about.names().contains(node))
        || (reason instanceof Failure failure && failure.node().equals(node))
        || (reason instanceof FailureCount count && count.node().equals(node));
  }

  /** Returns the user's rule behind a fact, with its effect. */
  Optional<Reason> findOwnRule(Object fact, Effect effect, String node, Reason derived) {
    Optional<Wait> wait = findWait(fact);
    Conclusion found = findOwnRule(fact).orElse(null);
    if (found == null) {
      return Optional.empty();
    }
    String text =
        wait.map(Wait::reason).orElse(Objects.requireNonNullElse(givenReason(found.fact()), ""));
    Long until = wait.map(each -> Math.min(each.end(), LATEST_TIME) * 1000).orElse(null);
    Stream<Reason> triggers = found.sources().stream().flatMap(source -> asReason(source).stream());
    Reason trigger = wait.isPresent() ? null : triggers.findFirst().orElse(null);
    return Optional.of(new OwnRule(found.rule(), effect, node, text, until, trigger, derived));
  }

  /**
   * Returns the conclusion of a user's rule that a fact is, or was passed on from, as within a
   * group. A whole copy of the rules does not say which ones are the user's. There, a rule counts
   * if its conclusion has no other known cause.
   */
  Optional<Conclusion> findOwnRule(Object fact) {
    return context
        .conclusions
        .derivation(fact, source -> source.getClass() == fact.getClass())
        .stream()
        .filter(context::isFromPolicy)
        .findFirst()
        .or(() ->
            context.conclusions.conclusionsOf(fact).stream()
                .filter(found ->
                    isTimed(fact) || (context.citations.isEditedCopy() && !hasKnownCause(fact)))
                .findFirst());
  }

  private boolean hasKnownCause(Object fact) {
    return findNearest(fact).isPresent()
        || context.conclusions.sources(fact, LocationPreference.class).findAny().isPresent()
        || !options(context.citations.causesOf(fact), 1).isEmpty();
  }

  /** Returns whether a fact ends at a known time. */
  boolean isTimed(Object fact) {
    return findWait(fact).isPresent();
  }

  /** The end of a wait in seconds since 1970, and the reason that its rule gives. */
  private record Wait(long end, String reason) {}

  /** The scheduler implies a ban or a withheld start with the rule and the sources of a wait. */
  private Optional<Wait> findWait(Object fact) {
    Stream<Wait> waits = Stream.empty();
    if (fact instanceof Ban ban) {
      waits =
          context
              .factsAbout(ban.node(), BanUntil.class, BanUntil::node)
              .filter(wait -> haveSameOrigin(wait, ban))
              .map(wait -> new Wait(wait.time(), wait.reason()));
    } else if (fact instanceof StartNotAllowed || fact instanceof RoleBlocked) {
      waits =
          context.conclusions.facts(StartNotBefore.class).stream()
              .filter(wait -> haveSameOrigin(wait, fact))
              .map(wait -> new Wait(wait.time(), wait.reason()));
    }
    return waits.max(Comparator.comparingLong(Wait::end));
  }

  private boolean haveSameOrigin(Object wait, Object fact) {
    List<Conclusion> origins = context.conclusions.conclusionsOf(fact);
    return context.conclusions.conclusionsOf(wait).stream()
        .anyMatch(found -> origins.contains(new Conclusion(fact, found.rule(), found.sources())));
  }

  /** Returns why a fact was concluded, whoever wrote the rule. */
  Reason derive(Object fact) {
    return findNearest(fact).orElseGet(() -> quoteOrigin(fact));
  }

  private Reason quoteOrigin(Object fact) {
    List<String> options = options(context.citations.causesOf(fact), 1);
    String given = givenReason(fact);
    if (given != null && options.stream().noneMatch(option -> option.startsWith(given))) {
      return new Configured(Topic.QUOTED.of(given), options);
    }
    return !options.isEmpty()
        ? Topic.QUOTED.of(String.join(", ", options))
        : context.conclusions.conclusionsOf(fact).stream()
            .findFirst()
            .map(found -> Topic.RULE_APPLIES.of(found.rule()))
            .orElse(Condition.GIVEN);
  }

  private Optional<Reason> findNearest(Object conclusion) {
    Map<Object, List<Conclusion>> pathsToFacts = Map.of(conclusion, List.of());
    for (int distance = 0; distance <= MAX_DISTANCE; distance++) {
      Map<Object, List<Conclusion>> pathsToSources = new LinkedHashMap<>();
      for (Map.Entry<Object, List<Conclusion>> entry : pathsToFacts.entrySet()) {
        Object fact = entry.getKey();
        Optional<Reason> reason = asReason(fact);
        if (reason.isPresent()) {
          return Optional.of(withOptions(reason.get(), fact, entry.getValue()));
        }
        for (Conclusion found : context.conclusions.conclusionsOf(fact)) {
          List<Conclusion> path =
              Stream.concat(entry.getValue().stream(), Stream.of(found)).toList();
          context
              .conclusions
              .sourcesOf(found)
              .forEach(source -> pathsToSources.putIfAbsent(source, path));
        }
      }
      pathsToFacts = pathsToSources;
    }
    return Optional.empty();
  }

  /** Adds the options that the rules on a path have read, and those behind the fact at its end. */
  private Reason withOptions(Reason reason, Object fact, List<Conclusion> path) {
    Set<String> options = new LinkedHashSet<>();
    path.forEach(step -> options.addAll(options(context.citations.citedBy(step), MAX_DISTANCE)));
    options.addAll(options(context.citations.causesOf(fact), MAX_DISTANCE - 1));
    Reason configured = new Configured(reason, List.copyOf(options));
    if (reason instanceof FailureCount count
        && count.count() >= Score.LIMIT
        && count.last() != null) {
      // Only the failure of a start or stop makes the count infinite, and then no threshold
      // matters.
      boolean isStart = Task.START.matches(count.last().task());
      return new FatalFailure(
          isStart ? context.byOption(reason, "start-failure-is-fatal") : reason, configured);
    }
    return configured;
  }

  /**
   * Returns the options behind conclusions.
   *
   * @param distance the number of rules up to here; those further away are left out
   */
  private static List<String> options(List<SubjectExplanation.Cause> causes, int distance) {
    Set<String> options = new LinkedHashSet<>();
    for (SubjectExplanation.Cause cause : causes) {
      StateReference reference = cause.reference();
      if (reference == null && distance <= MAX_DISTANCE) {
        options.addAll(options(cause.causes(), distance + 1));
      } else if (reference != null
          && (reference.kind() == Kind.CLUSTER_OPTION
              || reference.kind() == Kind.RESOURCE_OPTION)) {
        options.add(cause.text());
      }
    }
    return List.copyOf(options);
  }

  /** Returns the reason that a fact is by itself. */
  private Optional<Reason> asReason(Object fact) {
    @Nullable Reason reason = null;
    if (fact instanceof TargetRole target && target.role() == Role.STOPPED) {
      reason = Condition.DISABLED;
    } else if (fact instanceof TargetRole target && target.role() == Role.UNPROMOTED) {
      reason = Condition.PROMOTION_DISABLED;
    } else if (fact instanceof TicketUnusable ticket) {
      reason = ofTicket(ticket.ticket(), ticket.revoked());
    } else if (fact instanceof LacksTicket ticket) {
      reason = ofTicket(ticket.ticket(), ticket.revoked());
    } else if (fact instanceof InMaintenance maintenance) {
      reason = Topic.MAINTENANCE.of(context.nodeName(maintenance.node()));
    } else if (fact instanceof Blocked blocked) {
      reason = Topic.BLOCKED_AFTER.of(blocked.reason());
    } else if (fact instanceof ManagementSuspended suspended && !isExplainedFurther(suspended)) {
      reason = suspended.byMaintenance() ? Condition.IN_MAINTENANCE : Condition.UNMANAGED;
    } else if (fact instanceof MustNotBePlaced unplaced) {
      reason = Topic.KEPT_STOPPED_BY.of(unplaced.reason());
    } else if (fact instanceof HeldWithoutFencing) {
      reason = Condition.HELD_WITHOUT_FENCING;
    } else if (fact instanceof Quorum quorum && !quorum.held()) {
      reason = Condition.NO_QUORUM;
    } else if (fact instanceof TrueSince since && DoubleRuns.isDoubleRun(since)) {
      reason =
          Condition.RAN_TWICE.advising(
              RemedyKind.REPAIR_AND_CLEAN_UP.of(InstanceName.primitiveOf(since.subject())));
    } else if (fact instanceof LockedToNode lock) {
      reason = Topic.RESERVED_FOR.of(context.nodeName(lock.node()));
    } else if (fact instanceof NodeHealth health && health.score().isNegative()) {
      reason = Topic.UNHEALTHY.of(context.nodeName(health.node()));
    } else if (fact instanceof TotalFailCount failures) {
      reason =
          new FailureCount(
              context.nodeName(failures.node()),
              failures.count(),
              findFailure(failures.resource(), failures.node()).orElse(null));
    } else if (fact instanceof FailureResponse response && response.onFail() != OnFail.IGNORE) {
      reason = ofResult(response.result());
    } else if (fact instanceof ClassifiedResult result
        && (result.isFailure() || result.outcome() == Outcome.UNRUNNABLE_PROBE)) {
      reason = ofResult(result.result());
    } else if (fact instanceof HistorySummary history
        && history.failureResponse() != OnFail.IGNORE) {
      reason = findFailure(history.resource(), history.node()).orElse(null);
    }
    return Optional.ofNullable(reason);
  }

  static Reason ofTicket(String ticket, boolean isRevoked) {
    return (isRevoked ? Topic.TICKET_REVOKED : Topic.TICKET_IN_STANDBY).of(ticket);
  }

  /** Returns whether a node in maintenance or a block is the reason, which says more. */
  private boolean isExplainedFurther(ManagementSuspended suspended) {
    return context
        .conclusions
        .sources(suspended, Object.class)
        .anyMatch(source -> source instanceof InMaintenance || source instanceof Blocked);
  }

  private Failure ofResult(RecordedResult result) {
    return findFailure(result.resource(), result.node())
        .orElseGet(() ->
            new Failure(
                null,
                result.operation(),
                Task.MONITOR.matches(result.operation()) && result.intervalMs() == 0,
                context.nodeName(result.node()),
                OcfExitCode.describe(result.rc()).toLowerCase(Locale.ROOT)));
  }

  /** Returns the last failure that is recorded for a resource on the node with an id. */
  Optional<Failure> findFailure(String resource, String node) {
    return context
        .findLastOperation(resource, node, FactExplainer::isFailure)
        .map(failed ->
            new Failure(
                null,
                failed.operation().text(),
                failed.operation() == Task.MONITOR && failed.intervalMs() == 0,
                context.nodeName(node),
                failed.describeError()));
  }

  /**
   * Returns the failure from which a fact about a node was concluded.
   *
   * @param onFail the configured response to the failure; that to a failed stop needs no setting
   */
  Optional<Reason> findFailureOnNode(Object fact, OnFail onFail) {
    return context
        .conclusions
        .sources(fact, HistorySummary.class)
        .filter(history -> history.failureResponse() == onFail)
        .flatMap(history ->
            findFailure(history.resource(), history.node()).stream()
                .map(own ->
                    new Failure(
                        InstanceName.primitiveOf(history.resource()),
                        own.task(),
                        own.isProbe(),
                        own.node(),
                        own.error())))
        .findFirst()
        .map(failure ->
            Task.STOP.matches(failure.task()) && onFail == OnFail.FENCE
                ? failure
                : failure.by("on-fail", onFail.name().toLowerCase(Locale.ROOT)));
  }

  /** Returns the reason that a rule has put into its conclusion; null if it gives none. */
  static @Nullable String givenReason(Object conclusion) {
    return conclusion instanceof HasReason given ? given.reason() : null;
  }

  /** Whether an operation has failed. A probe that only finds a service running has not. */
  static boolean isFailure(OperationRecord operation) {
    boolean isFoundRunning =
        operation.operation() == Task.MONITOR
            && operation.intervalMs() == 0
            && operation.status() == OperationResult.DONE
            && (operation.exitCode() == OcfExitCode.OK
                || operation.exitCode() == OcfExitCode.PROMOTED);
    return operation.hasFailed() && !isFoundRunning;
  }
}
