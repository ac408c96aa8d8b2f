package dev.drover.simulator.cluster;

import dev.drover.controller.signer.SignerRecords;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.signer.SignerRecord;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.signer.chain.HandoverForecast;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lets time pass while signers wait for blocks that will arrive. */
public final class SimulatedHandovers {

  /** Limits a step in which a signer fails on each node that it reaches. */
  private static final int MAX_WAITS = 20;

  /** The end of a trial is noticed with the next periodic decision at the latest. */
  private static final Duration MAX_TRIAL = HandoverWait.LIMIT.multipliedBy(2);

  /** A wait whose signer has ended on all other nodes. */
  private record AwaitedBlock(
      Partition partition, String signer, String node, Instant end, Instant after) {}

  private final SimulatedWorld world;
  private boolean decidesAtEachBlock = true;

  SimulatedHandovers(SimulatedWorld world) {
    this.world = world;
  }

  /**
   * Continues an idle cluster until no wait is left that can end, and notes why the others cannot.
   */
  public void awaitAll() {
    for (int i = 0; i < MAX_WAITS; i++) {
      if (!awaitNext()) {
        break;
      }
    }
    findAwaitedBlocks()
        .forEach(block -> forecast(block).findObstacle(block.node).ifPresent(world.log()::addNote));
  }

  /** Omits the decisions about blocks that end no wait, of which a long margin has hundreds. */
  public void decideOnlyAtAwaitedBlocks() {
    decidesAtEachBlock = false;
  }

  /** Whether the report of a block must cause a decision. */
  boolean needsDecision(Instant block) {
    List<AwaitedBlock> awaited = findAwaitedBlocks();
    return decidesAtEachBlock
        || awaited.isEmpty()
        || awaited.stream().anyMatch(each -> block.isAfter(each.after));
  }

  /** Returns whether a wait has ended. */
  private boolean awaitNext() {
    List<AwaitedBlock> blocks = findAwaitedBlocks();
    // A wrong clock or block time can put an end years ahead.
    Instant latestEnd = world.machines().clock().plus(HandoverWait.LIMIT);
    List<AwaitedBlock> near = blocks.stream().filter(each -> each.end.isBefore(latestEnd)).toList();
    Optional<Instant> limit =
        near.stream()
            .flatMap(this::findReportTimes)
            .max(Comparator.naturalOrder())
            .or(() -> near.stream().flatMap(this::findTrialTime).findFirst());
    BooleanSupplier hasChanged = () -> !findAwaitedBlocks().equals(blocks);
    // A check that is due exactly at the limit must still run.
    return limit.isPresent()
        && world.passUntil(limit.get().plusSeconds(1), hasChanged)
        && hasChanged.getAsBoolean();
  }

  /** The signer may also go to another node that gets the block first. */
  private Stream<Instant> findReportTimes(AwaitedBlock block) {
    HandoverForecast forecast = forecast(block);
    return world.checks().activeChecks().stream()
        .filter(active -> active.check().readsBlockTime())
        .flatMap(active ->
            forecast.findReportTime(active.node(), block.after, world.machines().clock()).stream());
  }

  /** Returns by when a wait goes to an idle node that would get the block, if there is one. */
  private Stream<Instant> findTrialTime(AwaitedBlock block) {
    SignerRecord record =
        block.partition.state().status().memory().signerRecords().get(block.signer);
    Instant now = world.machines().clock();
    Set<String> following =
        world.checks().activeChecks().stream()
            .filter(active -> active.check().readsBlockTime())
            .map(ActiveCheck::node)
            .collect(Collectors.toSet());
    if (record == null || !following.contains(block.node)) {
      return Stream.empty();
    }
    HandoverForecast forecast = forecast(block);
    return block.partition.leader().currentDecision().assessment().nodes().stream()
        .filter(node -> node.online() && !node.standby())
        .map(NodeAssessment::name)
        .filter(node -> !following.contains(node) && !record.hasSignedLast(node))
        .filter(node -> !record.followerTrials().containsKey(node))
        .filter(node -> forecast.findReportTime(node, block.after, now).isPresent())
        .map(node -> Collections.max(List.of(block.after, now)).plus(MAX_TRIAL));
  }

  private HandoverForecast forecast(AwaitedBlock block) {
    return new HandoverForecast(
        block.signer, block.partition.state().configuration(), world.chains());
  }

  private List<AwaitedBlock> findAwaitedBlocks() {
    List<AwaitedBlock> blocks = new ArrayList<>();
    for (Partition partition : world.membership().partitions()) {
      for (HandoverWait wait : waitsOf(partition)) {
        blocks.add(
            new AwaitedBlock(
                partition,
                wait.resource(),
                wait.node(),
                Objects.requireNonNull(wait.endedAt()),
                Objects.requireNonNull(wait.awaitedTime())));
      }
    }
    return blocks;
  }

  private static List<HandoverWait> waitsOf(Partition partition) {
    return partition.controller().executionPolicy().stream()
        .flatMap(policy -> policy.timedWaits().handovers().stream())
        .filter(wait -> wait.endedAt() != null)
        .toList();
  }

  /**
   * Ends the waits of some signers, as an operator who accepts double signing does.
   *
   * @return false if none of them waits for a block
   */
  public boolean skip(Set<String> signers) {
    boolean hasSkipped = false;
    for (Partition partition : world.membership().partitions()) {
      for (HandoverWait wait : waitsOf(partition)) {
        if (signers.contains(wait.resource())) {
          partition.updateState(status -> SignerRecords.skipWait(status, wait));
          hasSkipped = true;
        }
      }
    }
    return hasSkipped;
  }
}
