package dev.drover.daemon.command;

import dev.drover.controller.ClusterController;
import dev.drover.controller.EventLine;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.switchover.SwitchoverJudge;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes the overrides of each switchover that has succeeded or failed, whichever leader began it.
 * On the event loop only.
 */
final class SwitchoverFinisher {
  private static final int MAX_REMEMBERED = 100;

  private final NodeContext context;
  private final StoredConfiguration stored;
  private final ClusterRules rules;
  private final LeadershipManager leadership;
  private final QueryThread thread;

  /** The latest verdicts of this member, oldest switchover first. */
  private final Map<SwitchoverId, SwitchoverProgress> verdicts = new LinkedHashMap<>();

  private final Map<SwitchoverId, Instant> scoresAwaitedSince = new HashMap<>();

  /** The switchovers that are being judged or removed. */
  private final Set<SwitchoverId> pending = new HashSet<>();

  SwitchoverFinisher(
      NodeContext context,
      StoredConfiguration stored,
      ClusterRules rules,
      LeadershipManager leadership) {
    this.context = context;
    this.stored = stored;
    this.rules = rules;
    this.leadership = leadership;
    thread = new QueryThread("switchovers", context);
  }

  /** Judges each switchover in progress, if this member leads and decides. */
  void check() {
    List<SwitchoverId> running = SwitchoverId.findAll(stored.snapshot().overrides());
    scoresAwaitedSince.keySet().retainAll(running);
    ActiveLeader leader = leadership.activeLeader();
    if (running.isEmpty()
        || leader == null
        || leader.clusterController().executionPolicy().isEmpty()) {
      return;
    }
    SwitchoverJudge judge = createJudge(leader);
    for (SwitchoverId id : running) {
      if (pending.add(id)) {
        List<ConfigurationOverride> overrides = id.selectOverrides(stored.snapshot().overrides());
        Duration awaited = Duration.between(scoresAwaitedSince.getOrDefault(id, now()), now());
        thread.compute(
            () -> judge.judge(id, overrides, awaited),
            progress -> follow(leader, id, overrides, progress),
            failure -> {
              pending.remove(id);
              context
                  .logger()
                  .warn("switchover of %s: %s".formatted(id.resource(), failure.text()));
            });
      }
    }
  }

  /** Answers how far a switchover has come. It has ended only once its overrides are gone. */
  void report(SwitchoverId id, LeaderCommandContext request) {
    SwitchoverProgress known = verdicts.getOrDefault(id, SwitchoverJudge.moving(id));
    if (!id.selectOverrides(stored.snapshot().overrides()).isEmpty()) {
      request.respond(JsonResponse.of(known.hasEnded() ? SwitchoverJudge.moving(id) : known));
    } else if (known.hasEnded()) {
      request.respond(JsonResponse.of(known));
    } else {
      SwitchoverJudge judge = createJudge(request.leader());
      thread.answer(() -> JsonResponse.of(judge.judgeEnded(id)), request.respond());
    }
  }

  /** Whether this member has led without a break since it became that leader. */
  boolean isLeading(ActiveLeader leader) {
    return leadership.activeLeader() == leader;
  }

  private void follow(
      ActiveLeader leader,
      SwitchoverId id,
      List<ConfigurationOverride> overrides,
      SwitchoverProgress progress) {
    if (!isLeading(leader)) {
      pending.remove(id);
      return;
    }
    remember(id, progress);
    if (!progress.hasEnded()) {
      pending.remove(id);
      return;
    }
    stored.changeOverrides(
        overrides.stream().map(ConfigurationOverride::exactRemoval).toList(),
        EndedOverrideRemover.AUTHOR,
        response -> {
          pending.remove(id);
          if (!response.succeeded()) {
            verdicts.remove(id);
          } else if (isLeading(leader)) {
            String line = progress.text().lines().findFirst().orElseThrow();
            leader.addEvent(
                progress.stage() == Stage.COMPLETED
                    ? EventLine.info(line)
                    : EventLine.problem(line));
          }
        });
  }

  private void remember(SwitchoverId id, SwitchoverProgress progress) {
    verdicts.put(id, progress);
    if (verdicts.size() > MAX_REMEMBERED) {
      verdicts.remove(verdicts.keySet().iterator().next());
    }
    if (progress.stage() == Stage.AWAITING_SCORES) {
      scoresAwaitedSince.putIfAbsent(id, now());
    }
  }

  /** Returns a judge of the present state. */
  SwitchoverJudge createJudge(ActiveLeader leader) {
    ClusterController controller = leader.clusterController();
    return new SwitchoverJudge(
        rules.plannerForReports(),
        stored.captureEffective(),
        controller.state().status(),
        controller.isBusy(),
        context.clock().instant());
  }

  private Instant now() {
    return context.monotonicClock().instant();
  }
}
