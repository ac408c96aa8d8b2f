package dev.drover.daemon.command.changes;

import dev.drover.analysis.switchover.RestartStep;
import dev.drover.analysis.switchover.RestartStep.Awaited;
import dev.drover.analysis.switchover.RestartSupervisor;
import dev.drover.analysis.switchover.SwitchoverJudge;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.model.config.ResourceConfig;
import dev.drover.protocol.RestartProgress;
import dev.drover.protocol.RestartProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.RestartRecord;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Stores the steps of each rolling restart until it has ended, whichever leader began it. On the
 * event loop only.
 */
public final class RestartFinisher {
  private static final int MAX_REMEMBERED = 100;

  /** The latest step of a restart, and since when it has had the same wait. */
  private record Verdict(ConfigurationOverride judged, RestartStep step, Instant since) {
    boolean isSameWait(ConfigurationOverride override, Awaited awaited) {
      return judged.equals(override) && step.awaited() == awaited;
    }
  }

  private final NodeContext context;
  private final StoredConfiguration stored;
  private final LeadershipManager leadership;
  private final SwitchoverFinisher switchovers;
  private final QueryThread thread;

  /** The latest verdicts of this member by the ids of their restarts, oldest first. */
  private final Map<Long, Verdict> verdicts = new LinkedHashMap<>();

  /** The clones whose restarts are being judged or changed. */
  private final Set<String> pending = new HashSet<>();

  /** The watches of the restarts whose primaries are back, by their clones. */
  private final Map<String, OutageWatch> outageWatches = new HashMap<>();

  private WeakReference<ActiveLeader> judgedBy = new WeakReference<>(null);

  public RestartFinisher(
      NodeContext context,
      StoredConfiguration stored,
      LeadershipManager leadership,
      SwitchoverFinisher switchovers) {
    this.context = context;
    this.stored = stored;
    this.leadership = leadership;
    this.switchovers = switchovers;
    thread = switchovers.thread();
  }

  /** Judges each restart in progress, if this member leads and decides. */
  void check() {
    List<ConfigurationOverride> locations = stored.locationOverrides();
    List<ConfigurationOverride> running =
        locations.stream().filter(ConfigurationOverride::isRestart).toList();
    outageWatches.keySet().retainAll(running.stream().map(ConfigurationOverride::target).toList());
    ActiveLeader leader = leadership.activeLeader();
    if (running.isEmpty()
        || leader == null
        || leader.clusterController().executionPolicy().isEmpty()) {
      return;
    }
    if (judgedBy.get() != leader) {
      // A new leader has not seen the service meanwhile, so its waits begin anew.
      running.forEach(override -> verdicts.remove(idOf(override)));
      outageWatches.clear();
      judgedBy = new WeakReference<>(leader);
    }
    SwitchoverJudge judge = switchovers.createJudge(leader);
    for (ConfigurationOverride override : running) {
      if (pending.add(override.target())) {
        Function<Awaited, Duration> timeWaited = timeWaited(override);
        thread.compute(
            () -> RestartSupervisor.advance(judge, override, locations, timeWaited),
            step -> follow(leader, override, locations, confirmService(leader, override, step)),
            failure -> {
              pending.remove(override.target());
              context
                  .logger()
                  .warn("restart of %s: %s".formatted(override.target(), failure.text()));
            });
      }
    }
  }

  /** A restart is complete only if the primary serves, which may need its standbys. */
  private RestartStep confirmService(
      ActiveLeader leader, ConfigurationOverride override, RestartStep step) {
    String clone = override.target();
    RestartRecord record = override.restartRecord();
    if (record == null || step.progress().stage() != Stage.COMPLETED) {
      return step;
    }
    List<String> parts =
        leader.state().configuration().findResource(clone).stream()
            .flatMap(ResourceConfig::selfAndDescendants)
            .map(ResourceConfig::id)
            .toList();
    OutageWatch watch =
        outageWatches.computeIfAbsent(
            clone, first -> switchovers.watchOutages(record.primary(), parts));
    watch.ask();
    return watch.confirm(
        step,
        RestartStep.awaitingService(clone, record),
        outage -> RestartStep.withoutService(clone, record, outage),
        false);
  }

  private static long idOf(ConfigurationOverride override) {
    RestartRecord record = override.restartRecord();
    return record == null ? 0 : record.begunAt();
  }

  private Function<Awaited, Duration> timeWaited(ConfigurationOverride override) {
    Verdict last = verdicts.get(idOf(override));
    Instant now = now();
    return awaited ->
        last != null && last.isSameWait(override, awaited)
            ? Duration.between(last.since, now)
            : Duration.ZERO;
  }

  /** Returns how far a restart has come. It has ended only once its override is gone. */
  RestartProgress progressOf(long id) {
    Verdict last = verdicts.get(id);
    boolean hasEnded = last != null && last.step.progress().hasEnded();
    for (ConfigurationOverride override : stored.locationOverrides()) {
      RestartRecord record = override.restartRecord();
      if (record != null && record.begunAt() == id) {
        return last == null || hasEnded
            ? new RestartProgress(id, Stage.IN_PROGRESS, record.describe(override.target()))
            : last.step.progress();
      }
    }
    return last != null && hasEnded
        ? last.step.progress()
        : new RestartProgress(
            id,
            Stage.FAILED,
            "the restart may be incomplete: another command or an earlier leader has ended it\nhint: see `drover events`");
  }

  private void follow(
      ActiveLeader leader,
      ConfigurationOverride override,
      List<ConfigurationOverride> locations,
      RestartStep step) {
    String clone = override.target();
    // A further step would revive a restart that an operator has cancelled meanwhile.
    if (!switchovers.isLeading(leader) || !stored.hasExactly(locations)) {
      pending.remove(clone);
      return;
    }
    remember(override, step);
    RestartRecord next = step.next();
    RestartProgress progress = step.progress();
    if (next == null && !progress.hasEnded()) {
      pending.remove(clone);
      return;
    }
    stored.changeOverrides(
        List.of(
            next == null
                ? override.exactRemoval()
                : next.toOverride(clone, context.clock().instant())),
        EndedOverrideRemover.AUTHOR,
        response -> {
          pending.remove(clone);
          if (!response.succeeded()) {
            verdicts.remove(idOf(override));
          } else if (progress.hasEnded() && switchovers.isLeading(leader)) {
            String line = progress.text().lines().findFirst().orElseThrow();
            leader.addEvent(
                progress.stage() == Stage.COMPLETED
                    ? EventLine.info(line)
                    : EventLine.problem(line));
          }
        });
  }

  private void remember(ConfigurationOverride override, RestartStep step) {
    Verdict last = verdicts.get(idOf(override));
    Instant since = last != null && last.isSameWait(override, step.awaited()) ? last.since : now();
    verdicts.put(idOf(override), new Verdict(override, step, since));
    if (verdicts.size() > MAX_REMEMBERED) {
      verdicts.remove(verdicts.keySet().iterator().next());
    }
  }

  private Instant now() {
    return context.monotonicClock().instant();
  }
}
