package dev.drover.daemon.execution;

import dev.drover.daemon.core.NodeContext;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.GateListener;
import dev.drover.fencing.LevelGate;
import dev.drover.fencing.MeasuringGate;
import dev.drover.fencing.SlotGate;
import dev.drover.fencing.device.PowerStatusQueries;
import dev.drover.fencing.slots.DeviceTimes;
import dev.drover.fencing.slots.SlotTerms;
import dev.drover.protocol.FencingAssignment;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates the gates with which a member of a pair fences, and keeps their measurements. */
final class PairGates implements GateListener {
  private final NodeContext context;
  private final PowerStatusQueries queries;
  private final TaskTimer timer;
  private final Map<String, DeviceTimes> measurements = new TreeMap<>();

  PairGates(NodeContext context, PowerStatusQueries queries, TaskTimer clock) {
    this.context = context;
    this.queries = queries;
    this.timer =
        new TaskTimer() {
          @Override
          public Duration now() {
            return clock.now();
          }

          @Override
          public void schedule(Duration delay, Runnable task) {
            context.loop().schedule(delay, task);
          }
        };
  }

  SlotGate forSlots(String node, SlotTerms terms, SlotGate.Surroundings surroundings) {
    return new SlotGate(node, terms, surroundings, queries, timer, this);
  }

  /** Only an operator's fencing of the other member has the time for a further query. */
  @Nullable LevelGate toMeasure(FencingAssignment assignment) {
    SiteConfiguration site = context.site();
    String target = assignment.target();
    boolean isPartner =
        site.members().size() == 2
            && site.member(target).isPresent()
            && !target.equals(context.node());
    return isPartner && assignment.operatorRequest() != null && !assignment.action().equals("on")
        ? new MeasuringGate(target, queries, timer, this)
        : null;
  }

  synchronized Map<String, DeviceTimes> takeMeasurements() {
    Map<String, DeviceTimes> taken = new TreeMap<>(measurements);
    measurements.clear();
    return taken;
  }

  @Override
  public synchronized void measured(String node, DeviceTimes times) {
    measurements.put(node, times);
    context
        .logger()
        .log(
            "the devices of %s count with %d ms for the status, and %d ms for off"
                .formatted(node, times.statusMs(), times.offMs()));
  }

  @Override
  public void turningOnFailed(String node, String reason) {
    context
        .logger()
        .warn("%s was fenced, but is still off: %s%nhint: turn it on".formatted(node, reason));
  }
}
