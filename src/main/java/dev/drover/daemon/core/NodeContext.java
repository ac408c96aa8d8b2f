package dev.drover.daemon.core;

import dev.drover.transport.peer.SiteConfiguration;
import java.time.InstantSource;

/**
 * Holds what most parts of a daemon share.
 *
 * @param statistics what the daemon counts for its metrics
 */
public record NodeContext(
    NodeDirectory nodes,
    NodeEventLoop loop,
    Machine machine,
    DaemonLogger logger,
    DaemonStatistics statistics,
    PauseDetector pauses,
    DaemonClock daemonClock,
    DeferredAttributes deferredAttributes) {

  /** Creates the context of a daemon that has just started, and has read its list of nodes. */
  public NodeContext(
      NodeDirectory nodes, NodeEventLoop loop, Machine machine, DaemonLogger logger) {
    this(
        nodes,
        loop,
        machine,
        logger,
        new DaemonStatistics(machine.clock(), machine.monotonicClock()),
        new PauseDetector(machine.monotonicClock()),
        new DaemonClock(machine),
        new DeferredAttributes());
  }

  /** The site file with the present nodes. Do not keep the result, because the nodes can change. */
  public SiteConfiguration site() {
    return nodes.site();
  }

  /** The name of this node. */
  public String node() {
    return site().node();
  }

  /** The wall clock, which may be changed while the daemon runs. */
  public InstantSource clock() {
    return machine.clock();
  }

  /** A clock that never jumps, for measuring durations. */
  public InstantSource monotonicClock() {
    return machine.monotonicClock();
  }

  /** The wall clock's time in milliseconds, as log entries store it. */
  public long currentTimeMillis() {
    return clock().instant().toEpochMilli();
  }
}
