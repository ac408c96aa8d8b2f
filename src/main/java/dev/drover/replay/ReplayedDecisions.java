package dev.drover.replay;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.format.InputException;
import dev.drover.model.config.Secrets;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import dev.drover.recording.Decider;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingMask;
import dev.drover.recording.RecordingSource;
import dev.drover.recording.RecordingSummary;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.simulator.page.DecisionLookup;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the recorded decisions behind the actions of a timeline, and replays them for their
 * reasons. It masks secrets, because timelines are shared. Not thread-safe.
 */
public final class ReplayedDecisions implements DecisionLookup {
  /** A decision may seem later than its action by so much, if two clocks differ. */
  private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);

  /** The survivor of a pair does not record its decision again while its fencing fails. */
  private static final Duration MAX_FENCING_TIME = Duration.ofDays(1);

  private record Explained(String subject, @Nullable String reason) {}

  private record Replayed(Decision decision, Secrets secrets) {}

  private final RecordingSource source;
  private final RecordingReplay replay;
  private final int maxReplays;
  private final boolean isForPage;

  /** The least recently used first. */
  private final Map<RecordingSummary, Replayed> replayed = new LinkedHashMap<>(16, 0.75f, true);

  private final Map<RecordingSummary, Map<List<String>, Explained>> reasons = new HashMap<>();
  private final Map<RecordingSummary, String> failures = new LinkedHashMap<>();
  private List<RecordingSummary> recordings = List.of();
  private int replayCount;

  /**
   * Creates a lookup without recordings.
   *
   * @param maxReplays how many decisions one timeline may replay, and how many stay in memory
   * @param isForPage whether the timeline is to contain the explanations of the decisions
   */
  public ReplayedDecisions(RecordingSource source, int maxReplays, boolean isForPage) {
    this.source = source;
    this.replay = new RecordingReplay(source, null);
    this.maxReplays = maxReplays;
    this.isForPage = isForPage;
  }

  /** Prepares for a timeline with some recordings, the oldest first. Known reasons are kept. */
  public void begin(List<RecordingSummary> listed) {
    recordings = listed;
    Set<RecordingSummary> kept = Set.copyOf(listed);
    reasons.keySet().retainAll(kept);
    failures.keySet().retainAll(kept);
    replayCount = 0;
  }

  /** Returns whether the last timeline may lack reasons because of the limit. */
  public boolean hasReachedLimit() {
    return replayCount >= maxReplays;
  }

  /** Returns why recordings could not be replayed. */
  public List<String> failures() {
    return List.copyOf(failures.values());
  }

  /** Lets the next timeline try the recordings again that could not be replayed. */
  public void forgetFailures() {
    failures.clear();
  }

  @Override
  public Optional<RecordedDecision> find(ActionQuery action) {
    return recordings.stream()
        .filter(summary -> hasLedTo(summary, action))
        .reduce((earlier, later) -> later)
        .map(summary -> describe(summary, action));
  }

  /** A member without a leader uses marks that the next leader may use too, but later. */
  private static boolean hasLedTo(RecordingSummary summary, ActionQuery action) {
    Instant end = Instant.ofEpochMilli(action.time());
    if (action.mark() == null) {
      return summary.decider() == Decider.SURVIVOR
          && summary.subjects().contains(action.node())
          && !summary.time().isAfter(end)
          && summary.time().isAfter(end.minus(MAX_FENCING_TIME));
    }
    if (!Objects.equals(action.mark(), summary.transition())) {
      return false;
    }
    boolean isOwn = summary.node().equals(action.node());
    return (isOwn || summary.decider() == Decider.LEADER)
        && !summary.time().isAfter(isOwn ? end : end.plus(CLOCK_TOLERANCE));
  }

  private RecordedDecision describe(RecordingSummary summary, ActionQuery action) {
    String name = Objects.requireNonNullElse(action.service(), action.node());
    List<String> key = List.of(action.node(), name, action.task().text());
    Map<List<String>, Explained> known = reasons.computeIfAbsent(summary, first -> new HashMap<>());
    Replayed found = known.containsKey(key) && !isForPage ? null : tryReplay(summary);
    if (found != null) {
      findAction(found.decision, action)
          .ifPresentOrElse(
              planned -> known.put(key, explain(found, planned)),
              () -> known.put(key, new Explained(name, null)));
    }
    Explained explained = known.getOrDefault(key, new Explained(name, null));
    return new RecordedDecision(
        summary.id(),
        summary.time().toEpochMilli(),
        summary.changes().stream().map(RecordingSummary.Change::text).toList(),
        explained.subject,
        explained.reason,
        isForPage && found != null ? found.decision : null);
  }

  private static Optional<Action> findAction(Decision decision, ActionQuery query) {
    RecordedResourceNames names = new RecordedResourceNames(decision.assessment());
    String service = query.service();
    return decision.transition().executedActions().stream()
        .filter(action -> action.task().equals(query.task()) && query.node().equals(action.node()))
        .filter(action -> {
          String resource = action.resource();
          if (service == null || resource == null) {
            return action.task() == Task.FENCE && !FencingEffects.isUnfencing(action);
          }
          return service.equals(names.agentName(resource))
              || service.equals(InstanceName.primitiveOf(resource));
        })
        .findFirst();
  }

  private static Explained explain(Replayed found, Action action) {
    String reason = found.decision.explanation().explainAction(action).orElse(action.reason());
    return new Explained(
        Objects.requireNonNullElse(action.resource(), String.valueOf(action.node())),
        reason == null ? null : found.secrets.maskText(reason));
  }

  private @Nullable Replayed tryReplay(RecordingSummary summary) {
    if (failures.containsKey(summary) || (hasReachedLimit() && !replayed.containsKey(summary))) {
      return null;
    }
    try {
      return replay(summary);
    } catch (IOException
        | InputException
        | IllegalArgumentException
        | InvalidRulesException failed) {
      failures.put(
          summary,
          "the decision `%s` cannot be replayed: %s".formatted(summary.id(), failed.getMessage()));
      return null;
    }
  }

  /** Replays a recording by its id; empty unless it is one of the last timeline's list. */
  public Optional<Decision> replay(String id) throws IOException, InputException {
    for (RecordingSummary summary : recordings) {
      if (summary.id().equals(id)) {
        return Optional.of(replay(summary).decision);
      }
    }
    return Optional.empty();
  }

  private Replayed replay(RecordingSummary summary) throws IOException, InputException {
    Replayed known = replayed.get(summary);
    if (known != null) {
      return known;
    }
    replayCount++;
    Recording read = source.read(summary);
    Recording masked = read.isMasked() ? read : RecordingMask.apply(read, Secrets.WITHOUT_METADATA);
    Decision decision = replay.decide(masked).decision();
    Replayed made =
        new Replayed(
            decision.withExplanation(decision.explanation().inPlainWords(null, List.of())),
            RecordingMask.findSecrets(read.state(), Secrets.WITHOUT_METADATA));
    if (replayed.size() >= maxReplays) {
      replayed.remove(replayed.keySet().iterator().next());
    }
    replayed.put(summary, made);
    return made;
  }
}
