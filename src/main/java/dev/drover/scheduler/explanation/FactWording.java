package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.AvoidsNode;
import dev.drover.model.fact.Ban;
import dev.drover.model.fact.Blocked;
import dev.drover.model.fact.ClassifiedResult;
import dev.drover.model.fact.ClassifiedResult.Outcome;
import dev.drover.model.fact.ConfinedToNode;
import dev.drover.model.fact.FailureResponse;
import dev.drover.model.fact.HealthAttributeScore;
import dev.drover.model.fact.HeldWithoutFencing;
import dev.drover.model.fact.HistorySummary;
import dev.drover.model.fact.InMaintenance;
import dev.drover.model.fact.LacksTicket;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.fact.LockedToNode;
import dev.drover.model.fact.ManagementSuspended;
import dev.drover.model.fact.MustNotBePlaced;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.model.fact.NodeHealth;
import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.PromotionNotAllowed;
import dev.drover.model.fact.PromotionScoreOnNode;
import dev.drover.model.fact.Quorum;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RoleLimit;
import dev.drover.model.fact.ScoreOnAllNodes;
import dev.drover.model.fact.ScoreOnNode;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.fact.Stays;
import dev.drover.model.fact.TargetRole;
import dev.drover.model.fact.TicketUnusable;
import dev.drover.model.fact.TotalFailCount;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.SubjectExplanation.Cause;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import dev.drover.model.task.Task;
import dev.drover.rules.Conclusion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Puts the conclusions of rules into words, as clauses about a resource that is "it".
 *
 * <p>The nearest fact behind a conclusion that has words of its own tells the reason, such as "it
 * is disabled". The options that led to it follow in parentheses. If there is no such fact, as with
 * rules of users, the reason that the rule gives is used, or the options alone.
 */
final class FactWording {
  /** Facts behind more rules than these are too far away to explain a conclusion in one clause. */
  private static final int MAX_DISTANCE = 3;

  private static final int MAX_OPTIONS = 2;

  private final ReportedClusterStatus status;
  private final ConclusionIndex conclusions;
  private final CitationFinder citations;
  private final UnaryOperator<String> nodeName;

  FactWording(
      ReportedClusterStatus status,
      ConclusionIndex conclusions,
      CitationFinder citations,
      UnaryOperator<String> nodeName) {
    this.status = status;
    this.conclusions = conclusions;
    this.citations = citations;
    this.nodeName = nodeName;
  }

  /** Returns a clause that tells why a fact was concluded. */
  String describe(Object conclusion) {
    return findNearestWords(conclusion)
        .map(found -> withOptions(found.words(), optionsBehind(found)))
        .orElseGet(
            () -> {
              List<String> options = optionsBehind(citations.causesOf(conclusion), 1);
              String reason = reasonOf(conclusion);
              return reason != null
                      && options.stream().noneMatch(option -> option.startsWith(reason))
                  ? withOptions(reason, options)
                  : options.isEmpty() ? describeRule(conclusion) : String.join(", ", options);
            });
  }

  /** Returns whether a conclusion has words of its own, or follows from an option or constraint. */
  boolean hasKnownCause(Object conclusion) {
    return findNearestWords(conclusion).isPresent()
        || conclusions.sources(conclusion, LocationPreference.class).findAny().isPresent()
        || !optionsBehind(citations.causesOf(conclusion), 1).isEmpty();
  }

  /** Returns a clause that tells why a conclusion keeps a resource away from a node. */
  String describeBan(Object conclusion, String node) {
    String words = describe(conclusion);
    boolean isClause = findNearestWords(conclusion).isPresent();
    return Reason.names(words, node)
        ? words
        : "%s%s bans it from %s".formatted(words, isClause ? ", which" : "", node);
  }

  /** Adds options in parentheses, which may be there already. */
  private static String withOptions(String words, List<String> options) {
    String added =
        options.stream()
            .filter(option -> !words.contains(option.substring(0, option.indexOf('='))))
            .limit(MAX_OPTIONS)
            .collect(Collectors.joining(", "));
    return Reason.withDetails(words, added);
  }

  private String describeRule(Object conclusion) {
    return conclusions.conclusionsOf(conclusion).stream()
        .findFirst()
        .map(found -> "the rule \"%s\" applies".formatted(found.rule()))
        .orElse("it is known from the state of the cluster");
  }

  /**
   * The words for a fact behind a conclusion.
   *
   * @param path the conclusions that lead from that fact to the conclusion
   */
  private record NearestWords(String words, Object fact, List<Conclusion> path) {}

  /** Returns the words for a fact, or for the nearest one behind it that has words. */
  private Optional<NearestWords> findNearestWords(Object conclusion) {
    Map<Object, List<Conclusion>> pathsToFacts = Map.of(conclusion, List.of());
    for (int distance = 0; distance <= MAX_DISTANCE; distance++) {
      Map<Object, List<Conclusion>> pathsToSources = new LinkedHashMap<>();
      for (Map.Entry<Object, List<Conclusion>> entry : pathsToFacts.entrySet()) {
        Object fact = entry.getKey();
        Optional<String> words = words(fact);
        if (words.isPresent()) {
          return Optional.of(new NearestWords(words.get(), fact, entry.getValue()));
        }
        for (Conclusion found : conclusions.conclusionsOf(fact)) {
          List<Conclusion> path = new ArrayList<>(entry.getValue());
          path.add(found);
          conclusions.sourcesOf(found).forEach(source -> pathsToSources.putIfAbsent(source, path));
        }
      }
      pathsToFacts = pathsToSources;
    }
    return Optional.empty();
  }

  /** Returns the options that the rules between words and conclusion read, and those behind it. */
  private List<String> optionsBehind(NearestWords found) {
    Set<String> options = new LinkedHashSet<>();
    for (Conclusion step : found.path()) {
      options.addAll(optionsBehind(citations.citedBy(step), MAX_DISTANCE));
    }
    options.addAll(optionsBehind(citations.causesOf(found.fact()), MAX_DISTANCE - 1));
    return List.copyOf(options);
  }

  /**
   * Returns the options behind conclusions.
   *
   * @param distance the number of rules up to here; those further away are left out
   */
  private static List<String> optionsBehind(List<Cause> causes, int distance) {
    Set<String> options = new LinkedHashSet<>();
    for (Cause cause : causes) {
      StateReference reference = cause.reference();
      if (reference == null && distance <= MAX_DISTANCE) {
        options.addAll(optionsBehind(cause.causes(), distance + 1));
      } else if (reference != null
          && (reference.kind() == Kind.CLUSTER_OPTION
              || reference.kind() == Kind.RESOURCE_OPTION)) {
        options.add(cause.text());
      }
    }
    return List.copyOf(options);
  }

  /** Returns the words for a fact that tells a reason by itself. */
  private Optional<String> words(Object fact) {
    @Nullable String words = null;
    if (fact instanceof TargetRole target && target.role() == Role.STOPPED) {
      words = "it is disabled";
    } else if (fact instanceof TargetRole target && target.role() == Role.UNPROMOTED) {
      words = "its promotion is disabled";
    } else if (fact instanceof TicketUnusable ticket) {
      words = describeTicket(ticket.ticket(), ticket.revoked());
    } else if (fact instanceof InMaintenance maintenance) {
      words = nodeName.apply(maintenance.node()) + " is in maintenance";
    } else if (fact instanceof Blocked blocked) {
      words = "it is blocked after " + blocked.reason();
    } else if (fact instanceof ManagementSuspended suspended && !isExplainedFurther(suspended)) {
      words = suspended.byMaintenance() ? "it is in maintenance" : "the cluster does not manage it";
    } else if (fact instanceof MustNotBePlaced unplaced) {
      words = unplaced.reason() + " keeps it stopped";
    } else if (fact instanceof HeldWithoutFencing) {
      words = "fencing is enabled, but there is no fencing device";
    } else if (fact instanceof LacksTicket ticket) {
      words = describeTicket(ticket.ticket(), ticket.revoked());
    } else if (fact instanceof Quorum quorum && !quorum.held()) {
      words = "the cluster has no quorum";
    } else if (fact instanceof LockedToNode lock) {
      words = "it is reserved for " + nodeName.apply(lock.node());
    } else if (fact instanceof NodeHealth health && health.score().isNegative()) {
      words = nodeName.apply(health.node()) + " is unhealthy";
    } else if (fact instanceof TotalFailCount failures) {
      words = describeFailures(failures);
    } else if (fact instanceof FailureResponse response && response.onFail() != OnFail.IGNORE) {
      words = describeResult(response.result());
    } else if (fact instanceof ClassifiedResult result
        && (result.isFailure() || result.outcome() == Outcome.UNRUNNABLE_PROBE)) {
      words = describeResult(result.result());
    } else if (fact instanceof HistorySummary history
        && history.failureResponse() != OnFail.IGNORE) {
      words = findLastFailure(history.resource(), history.node()).orElse(null);
    }
    return Optional.ofNullable(words);
  }

  private static String describeTicket(String ticket, boolean isRevoked) {
    return "the ticket `%s` is %s".formatted(ticket, isRevoked ? "not granted" : "in standby");
  }

  /**
   * Returns the failure from which a fact about a node was concluded, such as {@code the stop of db
   * failed there (timeout)}.
   *
   * @param onFail the configured response to the failure; that to a failed stop needs no setting
   */
  Optional<String> describeFailureOnNode(Object fact, OnFail onFail) {
    return conclusions
        .sources(fact, HistorySummary.class)
        .filter(history -> history.failureResponse() == onFail)
        .flatMap(
            history ->
                findLastFailedOperation(history.resource(), history.node()).stream()
                    .map(
                        operation ->
                            "the %s of %s failed there (%s%s)"
                                .formatted(
                                    operation.operation(),
                                    ResourceHistory.withoutInstanceNumber(history.resource()),
                                    operation.describeError(),
                                    operation.operation() == Task.STOP && onFail == OnFail.FENCE
                                        ? ""
                                        : "; on-fail=" + onFail.name().toLowerCase(Locale.ROOT))))
        .findFirst();
  }

  /**
   * Returns the health attributes behind a score, such as {@code #health-disk=red}; may be empty.
   */
  String describeHealth(Object score) {
    return conclusions
        .sources(score, NodeHealth.class)
        .flatMap(
            health ->
                conclusions
                    .factsAbout(
                        health.node(), HealthAttributeScore.class, HealthAttributeScore::node)
                    .stream())
        .filter(part -> !part.score().equals(Score.ZERO))
        .flatMap(part -> conclusions.sources(part, NodeAttribute.class))
        .map(attribute -> attribute.name() + "=" + attribute.value())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /** Returns the failure or other event that the rule of a conclusion has read. */
  Optional<String> describeSource(Object conclusion) {
    return conclusions.conclusionsOf(conclusion).stream()
        .flatMap(found -> found.sources().stream())
        .flatMap(source -> words(source).stream())
        .findFirst();
  }

  /** Returns whether a node in maintenance or a block is the reason, which says more. */
  private boolean isExplainedFurther(ManagementSuspended suspended) {
    return conclusions.conclusionsOf(suspended).stream()
        .flatMap(found -> found.sources().stream())
        .anyMatch(source -> source instanceof InMaintenance || source instanceof Blocked);
  }

  private String describeFailures(TotalFailCount failures) {
    String node = nodeName.apply(failures.node());
    String count =
        failures.count() >= Score.LIMIT
            ? "it failed on %s".formatted(node)
            : "it failed %d times on %s".formatted(failures.count(), node);
    return findLastFailure(failures.resource(), failures.node())
        .map(
            last ->
                failures.count() >= Score.LIMIT || failures.count() == 1
                    ? last
                    : "%s, most recently because %s".formatted(count, last))
        .orElse(count);
  }

  private String describeResult(RecordedResult result) {
    return findLastFailure(result.resource(), result.node())
        .orElseGet(
            () ->
                "its %s on %s failed (%s)"
                    .formatted(
                        result.operation(),
                        nodeName.apply(result.node()),
                        OcfExitCode.describe(result.rc()).toLowerCase(Locale.ROOT)));
  }

  /** Returns the last failure that is recorded for a resource on a node, with its reason. */
  Optional<String> findLastFailure(String resource, String node) {
    return findLastFailedOperation(resource, node)
        .map(
            operation ->
                "its %s on %s failed (%s)"
                    .formatted(
                        operation.operation(), nodeName.apply(node), operation.describeError()));
  }

  Optional<OperationRecord> findLastFailedOperation(String resource, String node) {
    return status.nodes().stream()
        .filter(state -> state.id().equals(node))
        .map(NodeState::history)
        .flatMap(List::stream)
        .filter(
            history ->
                ResourceHistory.withoutInstanceNumber(history.resource())
                    .equals(ResourceHistory.withoutInstanceNumber(resource)))
        .flatMap(history -> history.operations().stream())
        .filter(OperationRecord::hasFailed)
        .max(
            Comparator.comparingLong(OperationRecord::lastChange)
                .thenComparingInt(OperationRecord::callId));
  }

  /** Returns the reason that a rule has put into its conclusion; null if it gives none. */
  static @Nullable String reasonOf(Object conclusion) {
    if (conclusion instanceof PromotionScoreOnNode score) {
      return score.reason();
    } else if (conclusion instanceof PromotionNotAllowed ban) {
      return ban.reason();
    } else if (conclusion instanceof Stays stays) {
      return stays.reason();
    } else if (conclusion instanceof MustNotBePlaced unplaced) {
      return unplaced.reason();
    } else if (conclusion instanceof ConfinedToNode confined) {
      return confined.reason();
    }
    return conclusion instanceof RoleLimit limit
        ? limit.reason()
        : conclusion instanceof ScoreOnAllNodes score
            ? score.reason()
            : conclusion instanceof ScoreOnNode score
                ? score.reason()
                : conclusion instanceof Ban ban
                    ? ban.reason()
                    : conclusion instanceof AvoidsNode avoidance
                        ? avoidance.reason()
                        : conclusion instanceof StartNotAllowed start ? start.reason() : null;
  }
}
