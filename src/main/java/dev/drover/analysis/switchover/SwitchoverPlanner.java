package dev.drover.analysis.switchover;

import dev.drover.analysis.readiness.LiveCluster;
import dev.drover.analysis.readiness.OutagePredictor;
import dev.drover.change.ChangeEffect;
import dev.drover.format.ShellCommand;
import dev.drover.model.DurationFormat;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.Outage;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.protocol.SwitchoverReport;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.forecast.ChangeForecast;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.signer.chain.HandoverForecast;
import dev.drover.simulator.signer.chain.HandoverPreview;
import dev.drover.simulator.signer.chain.HandoverRisks;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simulates a switchover, and finds the overrides that carry it out. */
public final class SwitchoverPlanner {
  private static final ChangePreview NO_ACTIONS = new ChangePreview(false, List.of(), List.of());

  private final LiveCluster cluster;
  private final OutagePredictor predictor;

  /** Returns the configuration after changes of the overrides. */
  private final Function<List<ConfigurationOverride>, Configuration> effective;

  /** The present overrides. */
  private final List<ConfigurationOverride> stored;

  private final Instant now;

  public SwitchoverPlanner(
      LiveCluster cluster,
      OutagePredictor predictor,
      Function<List<ConfigurationOverride>, Configuration> effective,
      List<ConfigurationOverride> stored,
      Instant now) {
    this.cluster = cluster;
    this.predictor = predictor;
    this.effective = effective;
    this.stored = stored;
    this.now = now;
  }

  /** The answer to a request. */
  public sealed interface Verdict {}

  /**
   * A switchover that may begin.
   *
   * @param overrides empty if it has begun already, or if the service is on that node
   * @param handovers the waits of signers that it causes
   */
  public record Accepted(
      SwitchoverReport report, List<ConfigurationOverride> overrides, List<HandoverWait> handovers)
      implements Verdict {

    /** Returns the same switchover with another record. */
    public Accepted withRecord(SwitchoverRecord record) {
      return new Accepted(
          report, overrides.stream().map(each -> each.withRecord(record)).toList(), handovers);
    }
  }

  /** A switchover that must not begin. The reason may end with a hint. */
  public record Rejected(String reason) implements Verdict {}

  /**
   * Judges a request.
   *
   * @throws IllegalArgumentException if a name is unknown
   */
  public Verdict plan(BeginSwitchover request) {
    String node = request.node();
    NameCheck.checkResource(cluster.state().configuration(), request.resource());
    if (node != null) {
      NameCheck.checkNode(cluster.state().configuration(), node);
    }
    SwitchedService service =
        SwitchedService.find(decideWith(List.of()), request.resource()).orElseThrow();
    Optional<SwitchoverId> earlier =
        SwitchoverId.findAll(stored).stream()
            .filter(id -> id.resource().equals(service.name()))
            .findFirst();
    if (earlier.isPresent()) {
      return join(service, earlier.get(), node);
    }
    if (service.resource().bundle() != null) {
      return new Rejected(service.name() + " is a bundle\nhint: use `drover resource move`");
    }
    if (service.presentNodes().size() != 1) {
      return new Rejected(
          "%s, but a switchover needs exactly one%nhint: see `drover why %s`"
              .formatted(service.describePresence(), ShellCommand.quote(service.name())));
    }
    if (!service.isAtRest()) {
      return new Rejected(
          "%s has failed, or is about to change%nhint: see `drover status`, and run `drover cluster wait` first"
              .formatted(service.name()));
    }
    if (node != null && service.presentNodes().contains(node)) {
      var progress = new SwitchoverProgress(Stage.COMPLETED, service.describePresence());
      return withoutChange(service, new SwitchoverId(service.name(), node, 0), progress);
    }
    Optional<String> mark = findMark(service, node);
    if (mark.isPresent()) {
      return new Rejected(mark.get());
    }
    SwitchedService afterFailover = simulateFailover(service, node);
    List<String> successors = afterFailover.nextNodes();
    boolean movesCompletely =
        successors.size() == 1
            && !successors.equals(service.presentNodes())
            && afterFailover.nextPrimitives().containsAll(service.nextPrimitives());
    if (!movesCompletely || (node != null && !successors.contains(node))) {
      return new Rejected(explainMissingSuccessor(service, node));
    }
    return planMove(request, service, successors.get(0));
  }

  /** Explains that the target is not eligible; without a target, that no other node is. */
  private Optional<String> findMark(SwitchedService service, @Nullable String target) {
    Configuration configuration = cluster.state().configuration();
    List<String> targets =
        configuration.nodes().stream()
            .map(NodeConfig::name)
            .filter(node -> target == null || node.equals(target))
            .filter(node -> !service.presentNodes().contains(node))
            .toList();
    if (!service.isPromotable() || targets.isEmpty()) {
      return Optional.empty();
    }
    return service.primitiveNames().stream()
        .sorted()
        .filter(name ->
            IneligibilityAttribute.findMarkedNodes(configuration, name).containsAll(targets))
        .findFirst()
        .map(name ->
            "%s not eligible for the promotion of %s, and may lack the latest data%nhint: wait until the primary has removed the mark, which it does when a node has caught up"
                .formatted(ProblemText.namesWith(targets, "is", "are"), name));
  }

  private static Verdict join(SwitchedService service, SwitchoverId id, @Nullable String node) {
    String text = "%s is already being switched over to %s".formatted(id.resource(), id.node());
    return node == null || node.equals(id.node())
        ? withoutChange(service, id, new SwitchoverProgress(Stage.MOVING, text))
        : new Rejected(
            "%s%nhint: wait for that, or cancel it with `drover resource clear %s`"
                .formatted(text, ShellCommand.quote(id.resource())));
  }

  private static Accepted withoutChange(
      SwitchedService service, SwitchoverId id, SwitchoverProgress progress) {
    return new Accepted(
        new SwitchoverReport(id, service.isPromotable(), progress, "", NO_ACTIONS, List.of()),
        List.of(),
        List.of());
  }

  /**
   * Finds out where the service would go by itself if it had to leave. A move would not show that:
   * its score outweighs the negative one by which an agent marks a replica as unfit.
   *
   * @param target the only node that is left to the service; null for all but the present one
   */
  private SwitchedService simulateFailover(SwitchedService service, @Nullable String target) {
    Forecast prediction = predictor.simulateChange(effective.apply(toBans(service, target)));
    return prediction.finalView().map(view -> service.in(view.decision())).orElse(service);
  }

  private List<ConfigurationOverride> toBans(SwitchedService service, @Nullable String target) {
    return target == null
        ? List.of(service.toOverride(service.presentNodes().get(0), Score.MINUS_INFINITY))
        : service.toBansExcept(target);
  }

  private String explainMissingSuccessor(SwitchedService service, @Nullable String target) {
    if (target != null) {
      // If bans let only a part of a group move, a move shows what the rest lacks.
      List<ConfigurationOverride> move = List.of(service.toOverride(target, Score.INFINITY));
      return service
          .in(decideWith(toBans(service, target)))
          .explainObstacle(target)
          .orElseGet(() -> service.in(decideWith(move)).describeObstacle(target));
    }
    return "no other node can take %s over%nhint: name a node to see why, or run `drover why %s`"
        .formatted(service.name(), ShellCommand.quote(service.name()));
  }

  private Verdict planMove(BeginSwitchover request, SwitchedService service, String target) {
    String source = service.presentNodes().get(0);
    Instant end = now.plus(request.timeout());
    List<ConfigurationOverride> overrides = new ArrayList<>();
    overrides.add(service.toOverride(target, Score.INFINITY).forSwitchover(end));
    SwitchedService first = service.in(decideWith(overrides));
    if (first.nextNodes().contains(source)) {
      // A move does not outweigh a stickiness of INFINITY. A ban does, but must stop nothing else.
      overrides.add(service.toOverride(source, Score.MINUS_INFINITY).forSwitchover(end));
      SwitchedService banned = service.in(decideWith(overrides));
      // A promoted role may also stay because its successor has not passed its checks.
      if ((service.isPromotable() && !service.hasInfinitePromotionScore(source))
          || !banned.nextNodes().equals(List.of(target))
          || !placedPrimitives(banned).containsAll(placedPrimitives(first))) {
        return new Rejected(first.describeObstacle(target));
      }
      first = banned;
    }
    // An override that has been replaced would be lost if the switchover failed.
    Optional<ConfigurationOverride> replaced =
        stored.stream()
            .filter(earlier -> !earlier.belongsToSwitchover())
            .filter(earlier -> overrides.stream().anyMatch(each -> each.replaces(earlier)))
            .findFirst();
    if (replaced.isPresent()) {
      return new Rejected(
          "%s, and a switchover would undo that%nhint: run `drover resource clear %s %s` first, or use `drover resource move`"
              .formatted(
                  replaced.get().describe(),
                  ShellCommand.quote(service.name()),
                  ShellCommand.quote(replaced.get().name())));
    }
    List<HandoverWait> handovers = findNewHandovers(service.decision(), first.decision());
    Optional<String> tooLong =
        findObstacleToHandovers(handovers, request.timeout(), cluster.state(), now);
    if (tooLong.isPresent()) {
      return new Rejected(tooLong.get());
    }
    ChangeForecast forecast = predictor.forecast(effective.apply(overrides));
    Forecast prediction = forecast.expected();
    List<String> outages = prediction.outages().stream().map(Outage::describe).toList();
    Optional<String> obstacle =
        findReportedObstacle(prediction)
            .or(() -> findObstacle(service, target, overrides, prediction))
            .or(() -> findFailedExamination(target, prediction));
    if (obstacle.isPresent()) {
      return new Rejected(obstacle.get());
    }
    if (request.isSafe() && !outages.isEmpty()) {
      return new Rejected(outages.get(0) + "\nhint: omit `--safe` to accept that");
    }
    SwitchoverRecord record =
        SwitchoverRecords.create(
            SwitchoverId.of(overrides.get(0)),
            request.watch(),
            cluster.planner().plan(cluster.state(), now),
            prediction.finalView().orElseThrow().decision(),
            cluster.state(),
            now);
    overrides.replaceAll(each -> each.withRecord(record));
    List<String> warnings =
        Stream.concat(outages.stream(), describeEarlierFailures(record)).toList();
    ChangeEffect effect = ChangeEffect.of(forecast);
    String subject = (service.isPromotable() ? "the promoted role of " : "") + service.name();
    return new Accepted(
        new SwitchoverReport(
            SwitchoverId.of(overrides.get(0)),
            service.isPromotable(),
            new SwitchoverProgress(
                Stage.MOVING,
                "%s moves from %s to %s".formatted(subject, source, target)
                    + describeWait(handovers)),
            effect.text(),
            effect.toPreview(warnings),
            warnings),
        overrides,
        handovers);
  }

  /** Failures below the threshold prevent no failover, but their cause may still be there. */
  private Stream<String> describeEarlierFailures(SwitchoverRecord record) {
    return cluster.state().status().findNode(record.target()).stream()
        .flatMap(node ->
            FailCount.read(node.attributes(), InstanceName::primitiveOf).entrySet().stream())
        .filter(
            each -> record.parts().contains(each.getKey()) && each.getValue().count().value() > 0)
        .map(each ->
            "%s has failed on %s since its last cleanup, and may fail there again"
                .formatted(each.getKey(), record.target()));
  }

  private static Optional<String> findReportedObstacle(Forecast prediction) {
    return prediction
        .ignoredSwitchoverObstacles()
        .findFirst()
        .map(fault ->
            fault.describe()
                + "\nhint: remove that cause or wait until it has ended, and run the command again");
  }

  /** This includes the services that would move along. */
  private static Optional<String> findFailedExamination(String target, Forecast prediction) {
    return prediction
        .failedExaminationsOn(target)
        .findFirst()
        .map(fault ->
            "%s%nhint: repair that on %s, and run the command again"
                .formatted(fault.describe(), target));
  }

  private static List<HandoverWait> findNewHandovers(Decision before, Decision after) {
    List<HandoverWait> waits = new ArrayList<>(HandoverPreview.waitsOf(after));
    waits.removeAll(HandoverPreview.waitsOf(before));
    return waits;
  }

  /** Returns why a signer would be stopped in vain, because the switchover ends before its wait. */
  public static Optional<String> findObstacleToHandovers(
      List<HandoverWait> handovers, Duration timeout, ClusterState state, Instant now) {
    return handovers.stream()
        .flatMap(wait -> findObstacleToHandover(wait, timeout, state, now).stream())
        .findFirst();
  }

  private static Optional<String> findObstacleToHandover(
      HandoverWait wait, Duration timeout, ClusterState state, Instant now) {
    Optional<ClusterProblem> wrongTime =
        HandoverRisks.allOf(state, now).stream()
            .filter(risks -> risks.signer().equals(wait.resource()))
            .flatMap(risks -> risks.findWrongTime().stream())
            .findFirst();
    if (wrongTime.isPresent()) {
      return wrongTime.map(
          found -> "%s%nhint: %s".formatted(found.cause(), found.remedy().advice()));
    }
    HandoverForecast forecast = HandoverForecast.of(wait.resource(), state, now);
    Optional<String> obstacle = forecast.findObstacle(wait.node());
    if (obstacle.isPresent()) {
      return Optional.of(
          "%s%nhint: try again when %s receives new blocks".formatted(obstacle.get(), wait.node()));
    }
    Duration delay = forecast.delayOn(wait.node());
    if (delay.compareTo(HandoverWait.LIMIT) > 0) {
      return Optional.of(
          "%s needs up to %d s to report a new block, but a switchover waits only %d s for it%nhint: let %1$s catch up, or shorten the interval of the check of its block time"
              .formatted(wait.node(), delay.toSeconds(), HandoverWait.LIMIT.toSeconds()));
    }
    Duration needed = wait.margin().plus(delay);
    return needed.compareTo(timeout) < 0
        ? Optional.empty()
        : Optional.of(
            "the handover of %s takes up to %d s, but the timeout is %d s%nhint: raise `--timeout`"
                .formatted(wait.resource(), needed.toSeconds(), timeout.toSeconds()));
  }

  private static String describeWait(List<HandoverWait> handovers) {
    return handovers.stream()
        .map(HandoverWait::margin)
        .max(Comparator.naturalOrder())
        .map(margin ->
            ", after a margin of %s and a new block".formatted(DurationFormat.format(margin)))
        .orElse("");
  }

  /** Returns why the service would not end on the target, or would not remain there. */
  private Optional<String> findObstacle(
      SwitchedService service,
      String target,
      List<ConfigurationOverride> overrides,
      Forecast prediction) {
    Optional<Outage> outage =
        prediction.outages().stream()
            .filter(each -> each.service().equals(service.name()))
            .findFirst();
    if (outage.isPresent()) {
      return outage.map(Outage::describe);
    }
    PartitionView last = prediction.finalView().orElseThrow();
    SwitchedService moved = service.in(last.decision());
    if (!moved.presentNodes().equals(List.of(target))) {
      return Optional.of(moved.describeObstacle(target));
    }
    List<ConfigurationOverride> changes = new ArrayList<>(overrides);
    overrides.forEach(each -> changes.add(each.exactRemoval()));
    ClusterState released =
        new PromotionScores(
                new ClusterState(effective.apply(changes), last.state().status()),
                service.primitiveNames())
            .exchange(service.presentNodes().get(0), target);
    SwitchedService afterwards =
        service.in(cluster.planner().plan(released, prediction.endTime()).decision());
    if (afterwards.nextNodes().equals(List.of(target))) {
      return Optional.empty();
    }
    return Optional.of(
        "%s would not stay on %s: the scores would %s%nhint: see `drover why --full %s`, or keep it there with `drover resource move`"
            .formatted(
                service.name(),
                target,
                afterwards.describeDeparture(),
                ShellCommand.quote(service.name())));
  }

  /** Returns all primitives of the cluster that are active after a decision. */
  private static List<String> placedPrimitives(SwitchedService service) {
    return service.decision().placements().values().stream()
        .filter(placement -> placement.nextRole().isActive())
        .map(ResourcePlacement::resource)
        .toList();
  }

  private Decision decideWith(List<ConfigurationOverride> changes) {
    ClusterState state = cluster.withConfiguration(effective.apply(changes)).state();
    return cluster.planner().plan(state, now).decision();
  }
}
