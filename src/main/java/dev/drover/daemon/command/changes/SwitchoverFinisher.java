package dev.drover.daemon.command.changes;

import dev.drover.analysis.switchover.EndpointAnswer;
import dev.drover.analysis.switchover.SwitchoverJudge;
import dev.drover.analysis.switchover.SwitchoverPolicy;
import dev.drover.analysis.switchover.SwitchoverStep;
import dev.drover.analysis.switchover.SwitchoverSupervisor;
import dev.drover.controller.ClusterController;
import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.surveys.EndpointSurvey;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.examination.ExaminationCoordinator;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.DiagnosisWithFallback;
import dev.drover.model.config.Configuration;
import dev.drover.protocol.Capability;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.SwitchoverRecord;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Stores the steps of each switchover until it has ended, whichever leader began it. On the event
 * loop only.
 */
public final class SwitchoverFinisher {
  private static final int MAX_REMEMBERED = 100;

  /** The progress of a switchover, and since when it has been that far. */
  private record Verdict(SwitchoverProgress progress, Instant since) {}

  private final NodeContext context;
  private final StoredConfiguration stored;
  private final ClusterRules rules;
  private final LeadershipManager leadership;
  private final QueryThread thread;
  private final DiagnosisWithFallback diagnosis;
  private final EndpointSurvey endpoints;
  private final ExaminationCoordinator examinations;

  /** The questions to the agents of the services that are being watched. */
  private final Map<SwitchoverId, OutageWatch> outageWatches = new HashMap<>();

  /** The requests to the services that are being watched. */
  private final Map<SwitchoverId, EndpointWatch> endpointWatches = new HashMap<>();

  /** The latest verdicts of this member, oldest switchover first. */
  private final Map<SwitchoverId, Verdict> verdicts = new LinkedHashMap<>();

  /** The switchovers that are being judged or changed. */
  private final Set<SwitchoverId> pending = new HashSet<>();

  /** The leadership to which the verdicts on switchovers in progress belong. */
  private WeakReference<ActiveLeader> judgedBy = new WeakReference<>(null);

  public SwitchoverFinisher(
      NodeContext context,
      StoredConfiguration stored,
      ClusterRules rules,
      LeadershipManager leadership,
      EndpointSurvey endpoints,
      ExaminationCoordinator examinations) {
    this.examinations = examinations;
    this.endpoints = endpoints;
    this.context = context;
    this.stored = stored;
    this.rules = rules;
    this.leadership = leadership;
    diagnosis = new DiagnosisWithFallback(rules.builtInPlanner());
    thread = new QueryThread("switchovers", context);
  }

  /** Judges each switchover in progress, if this member leads and decides. */
  public void check() {
    List<SwitchoverId> running = SwitchoverId.findAll(stored.snapshot().overrides());
    ActiveLeader leader = leadership.activeLeader();
    endpointWatches.keySet().retainAll(running);
    outageWatches.keySet().retainAll(running);
    if (running.isEmpty()
        || leader == null
        || leader.clusterController().executionPolicy().isEmpty()) {
      return;
    }
    if (judgedBy.get() != leader) {
      // A new leader has not seen the service meanwhile, so its watch begins anew.
      running.forEach(verdicts::remove);
      endpointWatches.clear();
      outageWatches.clear();
      judgedBy = new WeakReference<>(leader);
    }
    List<ConfigurationOverride> locations = stored.locationOverrides();
    SwitchoverSupervisor supervisor =
        new SwitchoverSupervisor(createJudge(leader), createPolicy(), locations);
    for (SwitchoverId id : running) {
      if (pending.add(id)) {
        Verdict last = lastVerdict(id);
        Duration age = Duration.between(last.since(), now());
        List<EndpointAnswer> answers = askEndpoints(id, locations);
        thread.compute(
            () -> supervisor.advance(id, last.progress(), age, answers),
            step -> follow(leader, id, locations, withOutages(id, locations, step)),
            failure -> {
              pending.remove(id);
              context
                  .logger()
                  .warn("switchover of %s: %s".formatted(id.resource(), failure.text()));
            });
      }
    }
  }

  /** Has other nodes ask a service once it serves, and returns what they have found. */
  private List<EndpointAnswer> askEndpoints(
      SwitchoverId id, List<ConfigurationOverride> locations) {
    SwitchoverRecord record = id.selectOverrides(locations).get(0).switchoverRecord();
    if (record == null || !record.arrived()) {
      return List.of();
    }
    Configuration configuration = stored.replicatedState().appliedConfiguration();
    EndpointWatch watch = endpointWatches.get(id);
    if (watch == null) {
      return newEndpointWatch().answers(record, configuration);
    }
    watch.ask(record, configuration);
    return watch.answers(record, configuration);
  }

  /**
   * Asks the agents once the service is up, and holds a success back until they say that it serves.
   */
  private SwitchoverStep withOutages(
      SwitchoverId id, List<ConfigurationOverride> locations, SwitchoverStep step) {
    SwitchoverRecord record = id.selectOverrides(locations).get(0).switchoverRecord();
    boolean isSuccess = step.progress().stage() == Stage.COMPLETED;
    if (record == null || !(step.isServing() || isSuccess)) {
      outageWatches.remove(id);
      return step;
    }
    OutageWatch watch =
        outageWatches.computeIfAbsent(id, first -> watchOutages(record.target(), record.parts()));
    watch.ask();
    return isSuccess
        ? watch.confirm(
            step,
            SwitchoverStep.awaitingService(id),
            outage -> SwitchoverStep.withoutService(id, outage),
            context.currentTimeMillis() >= id.endsAt())
        : step;
  }

  private EndpointWatch newEndpointWatch() {
    return new EndpointWatch(endpoints, context.monotonicClock());
  }

  /** Answers how far a switchover has come. It has ended only once its overrides are gone. */
  void report(SwitchoverId id, LeaderCommandContext request) {
    SwitchoverProgress known = lastVerdict(id).progress();
    if (!id.selectOverrides(stored.snapshot().overrides()).isEmpty()) {
      request.respond(JsonResponse.of(known.hasEnded() ? SwitchoverJudge.moving(id) : known));
    } else if (known.hasEnded()) {
      request.respond(JsonResponse.of(known));
    } else {
      var supervisor =
          new SwitchoverSupervisor(
              createJudge(request.leader()), createPolicy(), stored.locationOverrides());
      thread.answer(() -> JsonResponse.of(supervisor.judgeEnded(id)), request.respond());
    }
  }

  /** Returns the thread on which steps are judged. */
  /** Returns a new watch of whether resources serve on a node. */
  OutageWatch watchOutages(String node, List<String> parts) {
    return new OutageWatch(examinations, context.monotonicClock(), node, parts);
  }

  QueryThread thread() {
    return thread;
  }

  /** Whether this member has led without a break since it became that leader. */
  boolean isLeading(ActiveLeader leader) {
    return leadership.activeLeader() == leader;
  }

  private void follow(
      ActiveLeader leader,
      SwitchoverId id,
      List<ConfigurationOverride> locations,
      SwitchoverStep step) {
    // A further move would undo what an operator has moved, banned or cleared meanwhile.
    if (!isLeading(leader) || (!step.replacements().isEmpty() && !stored.hasExactly(locations))) {
      pending.remove(id);
      return;
    }
    SwitchoverProgress progress = step.progress();
    List<ConfigurationOverride> changes = step.toChanges(id.selectOverrides(locations));
    remember(id, progress);
    if (step.isServing()) {
      endpointWatches.computeIfAbsent(id, first -> newEndpointWatch());
    } else if (progress.phase() != Phase.AWAITING_DATA) {
      endpointWatches.remove(id);
    }
    if (changes.isEmpty()) {
      pending.remove(id);
      return;
    }
    stored.changeOverrides(
        changes,
        EndedOverrideRemover.AUTHOR,
        response -> {
          pending.remove(id);
          if (!response.succeeded()) {
            verdicts.remove(id);
          } else if (isLeading(leader) && progress.stage() != Stage.MOVING) {
            String line = progress.text().lines().findFirst().orElseThrow();
            leader.addEvent(
                progress.stage() == Stage.COMPLETED
                    ? EventLine.info(line)
                    : EventLine.problem(line));
          }
        });
  }

  private void remember(SwitchoverId id, SwitchoverProgress progress) {
    Verdict last = lastVerdict(id);
    verdicts.put(
        id, new Verdict(progress, progress.isAsFarAs(last.progress()) ? last.since() : now()));
    if (verdicts.size() > MAX_REMEMBERED) {
      verdicts.remove(verdicts.keySet().iterator().next());
    }
  }

  private Verdict lastVerdict(SwitchoverId id) {
    return verdicts.getOrDefault(id, new Verdict(SwitchoverJudge.moving(id), now()));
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

  private SwitchoverPolicy createPolicy() {
    Map<String, String> files = rules.filesForReports();
    return new SwitchoverPolicy(
        (checks, facts) -> diagnosis.judgeSwitchover(files, checks, facts),
        stored.versions().nodesBefore(Capability.SWITCHOVER_RETURN, context.site().memberNames()));
  }

  private Instant now() {
    return context.monotonicClock().instant();
  }
}
