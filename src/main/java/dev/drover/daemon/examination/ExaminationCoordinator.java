package dev.drover.daemon.examination;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.NodeEventLoop;
import dev.drover.daemon.execution.ExaminationService;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationState;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest.Examine;
import dev.drover.protocol.MemberRequest.FreeDevices;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the nodes for the examinations that are due, while this member leads. On the event loop
 * only.
 */
public final class ExaminationCoordinator {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Examinations leave the machines to a transition for this long. */
  private static final Duration MAX_DEFERRAL = Duration.ofSeconds(20);

  /** Devices are asked one at a time, so a command cannot wait for more than this many. */
  private static final int MAX_REQUESTED_DEVICES = 6;

  /** Longer than any examination, and shorter than a client waits. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(35);

  private static final int MAX_RUNNING_PER_NODE = 4;

  private final NodeContext context;
  private final LeadershipManager leadership;
  private final Messaging messaging;
  private final Predicate<String> isReachable;
  private boolean isStarted;
  private @Nullable ExaminedNodes examined;
  private Instant deferralEnd = Instant.MIN;

  public ExaminationCoordinator(
      NodeContext context,
      LeadershipManager leadership,
      Messaging messaging,
      Predicate<String> isReachable) {
    this.context = context;
    this.leadership = leadership;
    this.messaging = messaging;
    this.isReachable = isReachable;
  }

  public void start() {
    isStarted = true;
    context.loop().repeat(POLL_INTERVAL, this::poll);
  }

  /** Returns what was examined and when, and what is assumed; nothing unless this member leads. */
  public List<ExaminationState> states() {
    return current().map(ExaminedNodes::states).orElse(List.of());
  }

  /** Examines all resources now, and reports whether each has a new result or a known fault. */
  public void refreshResources(Consumer<Boolean> then) {
    refresh((node, subject) -> subject.kind().concernsService(), then);
  }

  /** Does the same for the way to fencing too. Of many devices, the last results count. */
  public void refreshAll(Consumer<Boolean> then) {
    boolean asksDevices =
        current().stream().flatMap(ExaminationCoordinator::ofDevices).count()
            <= MAX_REQUESTED_DEVICES;
    refresh((node, subject) -> asksDevices || subject.kind() != ExaminationKind.FENCING, then);
  }

  /**
   * Runs {@code validate-all} of some resources on a node, as far as their options allow that.
   *
   * @param then receives the faults; nothing if an examination cannot run now, or has no result
   */
  public void validate(
      String node, List<String> resources, Consumer<Optional<List<ExaminationFault>>> then) {
    BiPredicate<String, ExaminationSubject> isWanted =
        (name, subject) ->
            name.equals(node)
                && subject.kind() == ExaminationKind.VALIDATION
                && resources.contains(subject.resource());
    current().ifPresent(ExaminedNodes::update);
    List<RecurringExamination> wanted =
        current().stream()
            .flatMap(nodes -> nodes.all().stream())
            .flatMap(each -> each.all().filter(one -> isWanted.test(each.node(), one.subject())))
            .toList();
    BooleanSupplier canRun =
        () -> wanted.equals(current().stream().flatMap(nodes -> select(nodes, isWanted)).toList());
    if (wanted.isEmpty()) {
      then.accept(Optional.of(List.of()));
    } else if (!canRun.getAsBoolean()) {
      then.accept(Optional.empty());
    } else {
      refresh(
          isWanted,
          isComplete ->
              then.accept(
                  Optional.of(wanted.stream().flatMap(each -> each.faults().stream()).toList())
                      .filter(faults -> isComplete && canRun.getAsBoolean())));
    }
  }

  /**
   * Records an operator's test of a device. If it has passed, the device is examined again.
   *
   * @param failure null if the test has passed
   * @param then receives the faults of the device on that member
   */
  public void deviceTested(
      String member,
      String device,
      @Nullable String failure,
      Consumer<List<ExaminationFault>> then) {
    BiPredicate<String, ExaminationSubject> isTested =
        (node, subject) ->
            node.equals(member)
                && subject.kind() == ExaminationKind.FENCING
                && subject.resource().equals(device);
    Runnable respond =
        () ->
            then.accept(
                current().stream()
                    .flatMap(nodes -> select(nodes, isTested))
                    .flatMap(each -> each.faults().stream())
                    .toList());
    if (failure == null) {
      current().stream()
          .flatMap(nodes -> select(nodes, isTested))
          .forEach(RecurringExamination::testPassed);
      refresh(isTested, isComplete -> respond.run());
      return;
    }
    current()
        .ifPresent(nodes -> {
          nodes.update();
          select(nodes, isTested).forEach(each -> each.testFailed(failure, maskOf(nodes)));
          nodes.recordFaults();
        });
    respond.run();
  }

  private void refresh(BiPredicate<String, ExaminationSubject> isWanted, Consumer<Boolean> then) {
    ExaminedNodes nodes = current().orElse(null);
    if (nodes == null) {
      then.accept(!isStarted);
      return;
    }
    nodes.update();
    select(nodes, isWanted).forEach(RecurringExamination::request);
    sendDue(nodes);
    Instant end = now().plus(MAX_WAIT);
    BooleanSupplier hasEnded =
        () -> select(nodes, isWanted).noneMatch(RecurringExamination::isAwaited);
    NodeEventLoop loop = context.loop();
    loop.whenComplete(
        loop.waitUntil(() -> !isCurrent(nodes) || hasEnded.getAsBoolean() || now().isAfter(end)),
        ignored -> {
          if (isCurrent(nodes)) {
            nodes.update();
            nodes.recordFaults();
          }
          then.accept(
              isCurrent(nodes)
                  && select(nodes, isWanted)
                      .noneMatch(each -> each.isAwaited() && each.faults().isEmpty()));
        });
  }

  private static Stream<RecurringExamination> select(
      ExaminedNodes nodes, BiPredicate<String, ExaminationSubject> isWanted) {
    return nodes.all().stream()
        .flatMap(
            node -> node.runnable().filter(each -> isWanted.test(node.node(), each.subject())));
  }

  /** Returns the nodes of the present leadership; empty before its first decision. */
  private Optional<ExaminedNodes> current() {
    ActiveLeader leader = leadership.activeLeader();
    if (!isStarted || leader == null || leader.clusterController().executionPolicy().isEmpty()) {
      examined = null;
    } else if (examined == null || examined.leader() != leader) {
      var nodes = new ExaminedNodes(context, leader, isReachable);
      leader.onFencingDecided(() -> freeDevices(nodes));
      examined = nodes;
      deferralEnd = now().plus(MAX_DEFERRAL);
    }
    return Optional.ofNullable(examined);
  }

  private boolean isCurrent(ExaminedNodes nodes) {
    return nodes.leader() == leadership.activeLeader();
  }

  private static Stream<RecurringExamination> ofDevices(ExaminedNodes nodes) {
    return select(nodes, (node, subject) -> subject.kind() == ExaminationKind.FENCING);
  }

  /**
   * Ends the session that one member has with a device which another one may need for a fencing.
   * The fencing waits for no answer, because that member may have failed.
   */
  private void freeDevices(ExaminedNodes nodes) {
    for (NodeExaminations node : nodes.all()) {
      if (node.all().anyMatch(each -> each.subject().kind() == ExaminationKind.FENCING)) {
        var request = new FreeDevices().sentFor(context.node());
        messaging.pendingRequests().send(node.node(), request, response -> {});
      }
    }
  }

  private void poll() {

    current()
        .filter(this::mayExamine)
        .ifPresent(nodes -> {
          nodes.update();
          nodes.recordFaults();
          sendDue(nodes);
        });
  }

  private boolean mayExamine(ExaminedNodes nodes) {
    if (!nodes.leader().clusterController().isBusy()) {
      deferralEnd = now().plus(MAX_DEFERRAL);
      return true;
    }
    return now().isAfter(deferralEnd)
        || select(nodes, (node, subject) -> true).anyMatch(RecurringExamination::isAwaited);
  }

  private void sendDue(ExaminedNodes nodes) {
    nodes.all().forEach(node -> sendDue(nodes, node));
  }

  private void sendDue(ExaminedNodes nodes, NodeExaminations node) {
    Instant now = now();
    List<RecurringExamination> due =
        node.runnable()
            .filter(each -> !each.isRunning() && !each.due().isAfter(now))
            .sorted(Comparator.comparing(RecurringExamination::due))
            .toList();
    long free = MAX_RUNNING_PER_NODE - node.all().filter(RecurringExamination::isRunning).count();
    for (RecurringExamination each : due) {
      if (free > 0 && (each.subject().kind() != ExaminationKind.FENCING || mayAskDevice(nodes))) {
        free--;
        send(nodes, node, each);
      }
    }
  }

  /** Some devices accept only one session, and several resources may stand for one device. */
  private static boolean mayAskDevice(ExaminedNodes nodes) {
    return nodes.leader().runningFencing().isEmpty()
        && ofDevices(nodes).noneMatch(RecurringExamination::isRunning);
  }

  private void send(ExaminedNodes nodes, NodeExaminations node, RecurringExamination examination) {
    examination.begin();
    Examine request =
        ExaminationService.toRequest(
            node.node(), examination.examination(), examination.isAwaited());
    messaging
        .pendingRequests()
        .send(
            node.node(),
            request.sentFor(context.node()),
            // A request that cannot be sent is answered at once.
            response ->
                context.loop().execute(() -> responseReceived(nodes, examination, response)));
  }

  private void responseReceived(
      ExaminedNodes nodes, RecurringExamination examination, CommandResponse response) {
    if (!isCurrent(nodes)) {
      return;
    }
    ExaminationResult result = JsonResponse.read(response, ExaminationResult.class).orElse(null);
    if (result == null) {
      examination.endWithoutResult("the node has not answered");
    } else if (result.gaveWay()
        || nodes.changingPrimitives().contains(examination.subject().resource())) {
      examination.endWithoutResult("it has given way to other operations");
    } else {
      examination.end(result, maskOf(nodes));
    }
    if (mayExamine(nodes)) {
      nodes.update();
      sendDue(nodes);
    }
  }

  /** A node masks only the secrets that the examination itself contains. */
  private static UnaryOperator<String> maskOf(ExaminedNodes nodes) {
    return text ->
        Secrets.of(nodes.leader().state().configuration(), List.of(), Secrets.WITHOUT_METADATA)
            .maskText(text);
  }

  private Instant now() {
    return context.monotonicClock().instant();
  }
}
