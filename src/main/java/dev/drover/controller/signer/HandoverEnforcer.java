package dev.drover.controller.signer;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.dispatch.WorkingState;
import dev.drover.controller.gate.ClaimRecorder;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.PlannedAgentCall;
import dev.drover.model.signer.ClockReadings;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.signer.FollowerTrial;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.SignerRecord;
import dev.drover.model.signer.SignerRecord.Presence;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FullDisk;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.EventFact;
import dev.drover.state.PlannedOperation;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link SignerRecord}s up to date, and tells the safety gate which starts and promotions
 * they permit. The rules read the same records, so the gate refuses only what other rules plan.
 */
public final class HandoverEnforcer {
  private final WorkingState current;
  private final Runnable requestPlan;
  private final Function<Instant, ClockReadings> clocks;
  private List<SignerConfig> signers;

  /** The configuration from which the signers were read. */
  private Configuration configuration;

  /** The waits that the events have announced. */
  private Set<EventLine> announced = Set.of();

  /** What the latest update began with. If that is still the state, the update changed nothing. */
  private @Nullable ClusterState updatedState;

  private Instant updateTime = Instant.MIN;

  /**
   * Creates an enforcer.
   *
   * @param clocks reads the clocks during an event of a given time
   */
  public HandoverEnforcer(
      WorkingState current, Runnable requestPlan, Function<Instant, ClockReadings> clocks) {
    this.clocks = clocks;
    this.current = current;
    this.requestPlan = requestPlan;
    this.configuration = current.state().configuration();
    this.signers = SignerConfig.in(configuration);
  }

  /**
   * Creates the records of new signers, and forgets the blocks that other followers have reported.
   */
  public void configurationChanged(Instant now) {
    List<SignerConfig> before = signers;
    Configuration former = configuration;
    configuration = current.state().configuration();
    signers = SignerConfig.in(configuration);
    updatedState = null;
    signers.stream()
        .filter(signer -> before.stream().noneMatch(signer::hasSameDatabaseAs))
        .forEach(new MisplacedSigners(current)::forget);
    change(
        (signer, record) -> {
          if (before.stream().noneMatch(old -> old.resource().equals(signer.resource()))) {
            return SignerRecords.turnOn(signer, current.state(), clocks.apply(now));
          }
          if (!signer.checksIn(former).equals(signer.checksIn(configuration))
              || before.stream().noneMatch(signer::hasSameDatabaseAs)) {
            current.state().status().nodes().forEach(node -> removeReport(signer, node.name()));
            ChainTimesRecorder times =
                new ChainTimesRecorder(signer, current.state(), clocks.apply(now));
            return withoutFormerReports(signer, times.withoutFutureBlocks(record), Set.of());
          }
          return before.contains(signer) ? record : withoutFormerReports(signer, record, Set.of());
        },
        now);
  }

  /** Records what has changed in the state. */
  @SuppressWarnings("ReferenceEquality") // most calls find the very same state again
  public void update(Instant now) {
    if (current.state() == updatedState && now.equals(updateTime)) {
      return;
    }
    signers.forEach(new MisplacedSigners(current)::update);
    updatedState = current.state();
    updateTime = now;
    change((signer, record) -> updated(record, signer, now), now);
  }

  private SignerRecord updated(SignerRecord record, SignerConfig signer, Instant now) {
    return SignerRecords.update(record, signer, current.state(), clocks.apply(now));
  }

  /** Makes a node wait for a new block, because it may have lost blocks at which it has signed. */
  public void machineRebooted(String node, Instant now) {
    if (!signers.isEmpty()) {
      current.edit(status -> SignerRecords.recordReboot(status, node, clocks.apply(now)));
    }
  }

  /** Forgets the block of a node whose machine or follower may have restarted unseen. */
  public void daemonStarted(String node, Instant now) {
    signers.forEach(signer -> removeReport(signer, node));
    change((signer, record) -> record.withBlockTime(node, null), now);
  }

  /**
   * Whether the handover, and any detection of another signer, let an operation start.
   *
   * @param ownServices what a node had started when it lost its quorum; null for a leader
   */
  public boolean permits(
      PlannedOperation operation, @Nullable Set<String> ownServices, Instant now) {
    if (activatesAfterConflict(operation)) {
      return false;
    }
    SignerConfig signer = findActivatedSigner(operation);
    if (signer == null) {
      return true;
    }
    // Without quorum, the record may lack a later signer, even if fencing is waived.
    if (ownServices != null
        && (signer.role() == Role.PROMOTED
            || !ownServices.contains(operation.entry().resource()))) {
      return false;
    }
    String target = Objects.requireNonNull(ClaimRecorder.activatedNode(operation));
    return updated(recordOf(signer, now), signer, now).permits(target, signer.marginMs());
  }

  /** Records that a node takes a signer over. Even an operation that fails may have signed. */
  public void operationStarted(PlannedOperation operation, Instant now) {
    SignerConfig signer = findActivatedSigner(operation);
    if (signer != null) {
      Map<String, SignerRecord> records = new TreeMap<>(memory().signerRecords());
      records.put(signer.resource(), recordOf(signer, now).takenOverBy(operation.node()));
      store(records);
    }
    if (operation.entry().task() == Task.START) {
      followedBy(operation).forEach(followed -> forgetBlock(followed, operation.node(), now));
    }
  }

  private Stream<SignerConfig> followedBy(PlannedOperation operation) {
    return signers.stream().filter(signer -> signer.followers().contains(primitiveOf(operation)));
  }

  /** A follower may come back with fewer blocks. */
  private void forgetBlock(SignerConfig signer, String node, Instant now) {
    removeReport(signer, node);
    Map<String, SignerRecord> records = new TreeMap<>(memory().signerRecords());
    records.put(signer.resource(), recordOf(signer, now).withBlockTime(node, null));
    store(records);
  }

  private boolean activatesAfterConflict(PlannedOperation operation) {
    String primitive = primitiveOf(operation);
    return SignerConflict.underPresentNames(current.state()).stream()
        .anyMatch(
            conflict -> conflict.resource().equals(primitive) && forbids(conflict, operation));
  }

  private boolean forbids(SignerConflict conflict, PlannedOperation operation) {
    return conflict.concernsOneInstance(configuration)
        ? conflict.node().equals(ClaimRecorder.activatedNode(operation))
        : enters(SignerConfig.roleOf(conflict.resource(), configuration), operation.entry().task());
  }

  /** Returns a call with what its node needs to protect a signer. */
  public PlannedAgentCall withProtections(PlannedOperation operation, PlannedAgentCall call) {
    return withRequiredBoot(operation, withKeyFile(operation, withDataDirectory(operation, call)));
  }

  /** Lets a node say in its result that the signer's disk is full. */
  private PlannedAgentCall withDataDirectory(PlannedOperation operation, PlannedAgentCall call) {
    return signers.stream()
        .filter(signer -> signer.resource().equals(primitiveOf(operation)))
        .flatMap(signer -> DataDirectory.of(signer, configuration).stream())
        .findFirst()
        .map(directory -> call.withMeta(directory.toVariables()))
        .orElse(call);
  }

  /** Keeps a signer from signing on a machine that has rebooted, but has not reported that yet. */
  private PlannedAgentCall withRequiredBoot(PlannedOperation operation, PlannedAgentCall call) {
    if (findActivatedSigner(operation) == null) {
      return call;
    }
    return current
        .state()
        .status()
        .findNode(operation.node())
        .map(node -> node.get(NodeFlag.MACHINE_START_ID))
        .map(boot -> call.withMeta(Map.of(OperationAssignment.REQUIRED_BOOT, boot)))
        .orElse(call);
  }

  /** Returns a call with what its node needs to check the key file before a follower starts. */
  private PlannedAgentCall withKeyFile(PlannedOperation operation, PlannedAgentCall call) {
    return signers.stream()
        .filter(signer ->
            operation.entry().task() == Task.START
                && signer.startsAsFollower(primitiveOf(operation)))
        .map(signer -> signer.key().toStartVariables())
        .filter(variables -> !variables.isEmpty())
        .findFirst()
        .map(call::withMeta)
        .orElse(call);
  }

  private static boolean enters(Role role, TaskName task) {
    return role == Role.PROMOTED
        ? task == Task.PROMOTE
        : task == Task.START || task == Task.MIGRATE_TO;
  }

  private @Nullable SignerConfig findActivatedSigner(PlannedOperation operation) {
    TaskName task = operation.entry().task();
    return signers.stream()
        .filter(signer -> signer.resource().equals(primitiveOf(operation)))
        .filter(signer -> enters(signer.role(), task))
        .findFirst()
        .orElse(null);
  }

  /** Records the result of an operation, after its claim was updated. */
  public void operationEnded(PlannedOperation operation, OperationResult result, Instant now) {
    if (signers.isEmpty() || result.status() == OperationResult.CANCELLED) {
      return;
    }
    String node = operation.node();
    String primitive = primitiveOf(operation);
    TaskName task = operation.entry().task();
    if (task == Task.START) {
      followedBy(operation).forEach(signer -> removeReport(signer, node));
    }
    boolean mayHaveLostBlocks = task == Task.START || !operation.isExpectedResult(result);
    change(
        (signer, before) -> {
          SignerRecord record = before;
          if (mayHaveLostBlocks && signer.followers().contains(primitive)) {
            record = record.withBlockTime(node, null);
          }
          if (task == Task.MONITOR
              && signer.resource().equals(primitive)
              && record.presences().get(node) == Presence.SUSPECTED) {
            // If the probe has found the signer, its claim shows that.
            record = record.withPresence(node, null);
          }
          record = updated(record, signer, now);
          return signer.resource().equals(primitive) && FullDisk.isReportedBy(result)
              ? withFullDisk(record, signer, node, now)
              : record;
        },
        now);
    followedBy(operation)
        .filter(signer -> !mayFollow(signer, node))
        .forEach(signer -> removeReport(signer, node));
  }

  /** Like a reboot, a full disk leaves votes that the client does not recall. */
  private SignerRecord withFullDisk(
      SignerRecord record, SignerConfig signer, String node, Instant now) {
    if (record.hasSignedLast(node)) {
      current.addEvent(
          EventLine.problem(
              "%s on %s: may have voted without a record, because its data directory is full"
                  .formatted(signer.resource(), node)));
    }
    return SignerRecords.withReboot(record, node, clocks.apply(now));
  }

  private boolean mayFollow(SignerConfig signer, String name) {
    return current.state().status().findNode(name).stream()
        .flatMap(node -> node.claims(signer.followers()::contains).stream())
        .map(Claim::evidence)
        .anyMatch(Claim.Evidence::isObserved);
  }

  /** A node removes the attribute when its follower stops, but that request can be lost. */
  private void removeReport(SignerConfig signer, String node) {
    current.edit(status -> status.node(node).attributes().remove(signer.attribute()));
  }

  /** Ends the permissions that were only for a start which a decision no longer plans. */
  public void decisionMade(Decision decision, Instant now) {
    List<HandoverWait> waits = decision.executionPolicy().timedWaits().handovers();
    Map<String, SignerRecord> records = new TreeMap<>();
    for (SignerConfig signer : signers) {
      Set<String> targets = findTargets(signer, decision);
      SignerRecord record = withoutFormerReports(signer, withTrial(signer, waits, now), targets);
      records.put(
          signer.resource(),
          targets.contains(record.skippedOn()) ? record : record.withSkippedOn(null));
    }
    store(records);
    announce(waits);
  }

  /** Returns the record with a trial of the node on which the signer waits for a block. */
  private SignerRecord withTrial(SignerConfig signer, List<HandoverWait> waits, Instant now) {
    SignerRecord record = recordOf(signer, now);
    return waits.stream()
        .filter(wait -> wait.resource().equals(signer.resource()) && wait.endedAt() != null)
        .findFirst()
        .map(wait ->
            new FollowerTrials(signer, current.state(), clocks.apply(now).now())
                .waitsOn(wait.node(), record))
        .orElse(record);
  }

  private static Set<String> findTargets(SignerConfig signer, Decision decision) {
    return decision.assessment().primitivesNamed(signer.resource()).stream()
        .flatMap(instance -> Stream.ofNullable(decision.placements().get(instance.id())))
        .filter(placement -> placement.nextRole() == signer.role())
        .flatMap(placement -> Stream.ofNullable(placement.node()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Forgets the blocks that no follower reports any more, except on some nodes. */
  private SignerRecord withoutFormerReports(
      SignerConfig signer, SignerRecord before, Set<String> kept) {
    BlockReports reports = new BlockReports(signer, before.chainTimes());
    SignerRecord record = before;
    for (String node : before.blockTimes().keySet()) {
      if (!kept.contains(node)
          && current.state().status().findNode(node).map(reports::findCurrent).isEmpty()) {
        record = record.withBlockTime(node, null);
      }
    }
    return record;
  }

  private void announce(List<HandoverWait> waits) {
    List<EventLine> lines =
        waits.stream()
            .filter(wait -> wait.endedAt() != null)
            .map(wait ->
                EventLine.handoverAwaited(wait)
                    .with(EventFact.ofService(EventFact.Kind.WAIT, wait.node(), wait.resource())))
            .toList();
    lines.stream().filter(line -> !announced.contains(line)).forEach(current::addEvent);
    announced = Set.copyOf(lines);
  }

  /** Replaces each record, and requests a plan if the running one may be outdated. */
  private void change(BiFunction<SignerConfig, SignerRecord, SignerRecord> edit, Instant now) {
    Map<String, SignerRecord> records = new TreeMap<>();
    for (SignerConfig signer : signers) {
      SignerRecord before = recordOf(signer, now);
      SignerRecord after = edit.apply(signer, before);
      records.put(signer.resource(), after);
      if (current.state().status().nodes().stream()
          .anyMatch(node -> outdatesPlan(signer, node.name(), before, after))) {
        requestPlan.run();
      }
    }
    store(records);
  }

  private static boolean outdatesPlan(
      SignerConfig signer, String node, SignerRecord before, SignerRecord after) {
    return before.permits(node, signer.marginMs()) != after.permits(node, signer.marginMs())
        || receptionOn(node, before) != receptionOn(node, after);
  }

  private static FollowerTrial.Reception receptionOn(String node, SignerRecord record) {
    FollowerTrial trial = record.followerTrials().get(node);
    return trial == null ? FollowerTrial.Reception.PENDING : trial.reception();
  }

  private SignerRecord recordOf(SignerConfig signer, Instant now) {
    SignerRecord record = memory().signerRecords().get(signer.resource());
    return record == null
        ? SignerRecords.createUnknown(signer, current.state(), clocks.apply(now))
        : record;
  }

  private static String primitiveOf(PlannedOperation operation) {
    return InstanceName.primitiveOf(operation.entry().resource());
  }

  private ClusterMemory memory() {
    return current.state().status().memory();
  }

  private void store(Map<String, SignerRecord> records) {
    current.set(current.state().withMemory(memory().withSigners(records)));
  }
}
