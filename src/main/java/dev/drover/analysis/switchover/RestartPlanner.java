package dev.drover.analysis.switchover;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.change.ChangeEffect;
import dev.drover.format.ShellCommand;
import dev.drover.model.Role;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.OperatorRequest.BeginRestart;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.protocol.SwitchoverId;
import dev.drover.simulator.forecast.ChangeForecast;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.RestartRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides whether a promotable clone restarts one instance at a time, and predicts the effect. */
public final class RestartPlanner {
  private static final String FORCE_HINT = "or use `--force` to restart it anyway";

  private final LiveCluster cluster;
  private final SwitchoverJudge judge;

  /** The present moves and bans. */
  private final List<ConfigurationOverride> stored;

  public RestartPlanner(
      LiveCluster cluster, SwitchoverJudge judge, List<ConfigurationOverride> stored) {
    this.cluster = cluster;
    this.judge = judge;
    this.stored = stored;
  }

  /** The answer to a request. */
  public sealed interface Verdict {}

  /**
   * A restart that may begin.
   *
   * @param effect its steps, for people
   * @param preview the same for programs
   */
  public record Accepted(String service, RestartRecord record, String effect, ChangePreview preview)
      implements Verdict {}

  /** A restart that must not begin. The reason may end with a hint. */
  public record Rejected(String reason) implements Verdict {}

  /** A restart in which all instances stop together. */
  public record NotRolling() implements Verdict {}

  /** Judges a request. */
  public Verdict plan(BeginRestart request) {
    ClusterState state = judge.stateWith(List.of());
    SwitchedService service =
        SwitchedService.find(judge.plan(state).decision(), request.resource()).orElse(null);
    if (service == null) {
      return new NotRolling();
    }
    if (stored.stream()
        .anyMatch(each -> each.isRestart() && each.target().equals(service.name()))) {
      return new Rejected(
          "%s is already being restarted%nhint: wait for that, or cancel it with `drover resource clear %s`"
              .formatted(service.name(), ShellCommand.quote(service.name())));
    }
    if (!canRoll(service, request.resource(), state)) {
      return new NotRolling();
    }
    if (!service.isAtRest() || isSwitchedOver(service, stored)) {
      return new Rejected(
          "%s is about to change%nhint: see `drover status`, and run `drover cluster wait` first"
              .formatted(service.name()));
    }
    RestartRecord record = createRecord(service, request);
    Optional<String> risk =
        request.isForced()
            ? Optional.empty()
            : findFailedExamination(service, record)
                .or(() -> findFailedInstance(service, record, state));
    return risk.<Verdict>map(Rejected::new).orElseGet(() -> predict(service, record));
  }

  static boolean isSwitchedOver(SwitchedService service, List<ConfigurationOverride> overrides) {
    return SwitchoverId.findAll(overrides).stream()
        .anyMatch(id -> id.resource().equals(service.name()));
  }

  /**
   * A service without one working primary has nothing to protect, and its restart is a repair. A
   * signer with a handover may have to wait for a block, for which no step should ban its spares.
   */
  private static boolean canRoll(SwitchedService service, String named, ClusterState state) {
    Set<String> primitives = service.primitiveNames();
    List<String> promoted = service.presentNodes();
    return service.isPromotable()
        && service.resource().bundle() == null
        && service.decision().assessment().primitivesNamed(named).stream()
            .map(ResourceAssessment::baseName)
            .toList()
            .containsAll(primitives)
        && SignerConfig.in(state.configuration()).stream()
            .noneMatch(signer -> primitives.contains(signer.resource()))
        && promoted.size() == 1
        && service
            .resource()
            .primitives()
            .noneMatch(each -> each.failed() && each.activeOn().containsAll(promoted));
  }

  private RestartRecord createRecord(SwitchedService service, BeginRestart request) {
    String primary = service.presentNodes().get(0);
    List<String> standbys =
        service
            .resource()
            .primitives()
            .flatMap(each -> each.activeOn().stream())
            .filter(node -> !node.equals(primary))
            .distinct()
            .sorted()
            .toList();
    List<String> hosts = Stream.concat(standbys.stream(), Stream.of(primary)).toList();
    return new RestartRecord(
        hosts,
        standbys.stream()
            .filter(
                node -> judge.place(service, service.toBansExcept(node)).nextNodes().contains(node))
            .toList(),
        service.decision().assessment().nodes().stream()
            .map(NodeAssessment::name)
            .filter(node -> !hosts.contains(node))
            .toList(),
        hosts.get(0),
        false,
        judge.now().toEpochMilli(),
        request.timeout().toMillis());
  }

  private static Optional<String> findFailedExamination(
      SwitchedService service, RestartRecord record) {
    return record.hosts().stream()
        .flatMap(service.decision().assessment().examinations()::obstaclesOn)
        .filter(fault -> service.primitiveNames().contains(fault.subject().resource()))
        .findFirst()
        .map(fault ->
            "%s%nhint: repair that on %s, %s"
                .formatted(fault.describe(), fault.node(), FORCE_HINT));
  }

  /** After a restart has failed on the only standby, the next one would begin with the primary. */
  private static Optional<String> findFailedInstance(
      SwitchedService service, RestartRecord record, ClusterState state) {
    if (record.hosts().size() > 1) {
      return Optional.empty();
    }
    return state.status().nodes().stream()
        .filter(node -> node.belongsToCluster() && record.spares().contains(node.name()))
        .filter(node -> hasFailed(service, node))
        .findFirst()
        .map(node ->
            "%s has failed on %s and does not run there, so nothing shows that it would start again on %s%nhint: fix the cause and run `drover resource cleanup %s`, %s"
                .formatted(
                    service.name(),
                    node.name(),
                    record.primary(),
                    ShellCommand.quote(service.name()),
                    FORCE_HINT));
  }

  private static boolean hasFailed(SwitchedService service, NodeState node) {
    return FailCount.read(node.attributes(), InstanceName::primitiveOf).entrySet().stream()
        .anyMatch(each ->
            service.primitiveNames().contains(each.getKey())
                && each.getValue().count().isPositive());
  }

  /** Simulates the stop on each host, and then the whole restart. */
  private Verdict predict(SwitchedService service, RestartRecord record) {
    List<String> lines = new ArrayList<>();
    lines.add("The cluster restarts one instance at a time, and stops at the first failure:");
    List<ClusterState> states = new ArrayList<>();
    for (String host : record.hosts()) {
      RestartRecord step = record.at(host);
      ClusterState stopped = stateIn(service, step);
      ChangeForecast stop = cluster.createForecaster(judge.now()).afterChange(stopped);
      Optional<String> obstacle = findObstacle(service, step, stop);
      if (obstacle.isPresent()) {
        return new Rejected(obstacle.get());
      }
      List<String> disturbed = ChangeEffect.of(stop).preview().disturbed();
      lines.add("  %d. %s".formatted(lines.size(), describe(service, step, disturbed)));
      states.add(stopped);
      states.add(stateIn(service, step.afterStop()));
    }
    ChangeEffect effect =
        ChangeEffect.of(cluster.createForecaster(judge.now()).afterUndoneChanges(states));
    return new Accepted(
        service.name(),
        record,
        String.join("\n", lines) + "\n\n" + effect.text(),
        effect.toPreview(List.of()));
  }

  private ClusterState stateIn(SwitchedService service, RestartRecord step) {
    return judge.stateWith(List.of(step.toOverride(service.name(), judge.now())));
  }

  private static Optional<String> findObstacle(
      SwitchedService service, RestartRecord step, ChangeForecast stop) {
    Optional<String> hold =
        stop.newDefeats().stream()
            .filter(request -> request.concerns(service.primitiveNames()))
            .findFirst()
            .map(DefeatedRequest::sentence);
    boolean keepsPrimary =
        service.primitiveNames().stream()
            .anyMatch(name ->
                stop.expected().roles().getOrDefault(name, Map.of()).get(step.primary())
                    == Role.PROMOTED);
    if (hold.isPresent() || step.isAtPrimary() || keepsPrimary) {
      return hold;
    }
    return Optional.of(
        "%s would not stay promoted on %s while it is stopped on %s%nhint: use `drover resource disable` and `enable` to stop all instances together"
            .formatted(service.name(), step.primary(), step.node()));
  }

  private static String describe(
      SwitchedService service, RestartRecord step, List<String> disturbed) {
    List<String> others =
        disturbed.stream()
            .map(InstanceName::primitiveOf)
            .filter(name -> !service.primitiveNames().contains(name))
            .distinct()
            .toList();
    String text = "Restart %s on %s".formatted(service.name(), step.node());
    if (step.isAtPrimary()) {
      text += ", and promote it there again";
    } else if (step.candidates().contains(step.node())) {
      text += ", and wait until it could be promoted again";
    }
    return others.isEmpty() ? text : text + "; this interrupts " + String.join(", ", others);
  }
}
