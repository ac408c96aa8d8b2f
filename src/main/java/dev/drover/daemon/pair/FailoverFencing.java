package dev.drover.daemon.pair;

import dev.drover.controller.pair.Departure;
import dev.drover.controller.pair.PairEvent;
import dev.drover.controller.pair.PairState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.membership.NetworkCheck;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Starts and ends the fencing that the steps of a failover ask for. On the event loop only. */
final class FailoverFencing {
  private final PartnerFencings fencings;
  private final FencingService fencingService;
  private final NetworkCheck networkCheck;
  private final FailoverFacts facts;
  private final Supplier<PairState> state;
  private final Consumer<PairEvent> events;
  private @Nullable TwoMemberFencing latest;

  FailoverFencing(
      PartnerFencings fencings,
      FencingService fencingService,
      NetworkCheck networkCheck,
      FailoverFacts facts,
      Supplier<PairState> state,
      Consumer<PairEvent> events) {
    this.fencings = fencings;
    this.fencingService = fencingService;
    this.networkCheck = networkCheck;
    this.facts = facts;
    this.state = state;
    this.events = events;
  }

  /** Returns the fencing that is under way; null if there is none. */
  @Nullable TwoMemberFencing present() {
    return state.get() instanceof PairState.Fencing ? latest : null;
  }

  void start(PairState.Loss loss) {
    String peer = loss.member();
    facts.assumeAllEntries();
    TwoMemberFencing fencing =
        fencings.create(
            peer,
            loss.cause() == PairState.Cause.NO_LOG,
            this::runWhenNetworkIsReachable,
            (action, reason) ->
                events.accept(facts.partnerOff(new Departure(peer, action, reason, false), false)));
    latest = fencing;
    // A fencing that a leader has assigned would be joined, and then cancelled with its term.
    fencingService.cancelFencing(peer, "this member fences it without a leader");
    fencing.start();
    events.accept(new PairEvent.FencingStarted(peer, fencing.isFencing()));
  }

  /**
   * Runs a task once this node reaches its network. A node that loses the network while its fencing
   * attempts fail must not fence the other one later, nor before that one could reconnect.
   */
  private void runWhenNetworkIsReachable(Runnable task) {
    networkCheck.runWhenReachable(() -> present() != null, task);
  }

  void cancel(String peer) {
    fencingService.cancelFencing(peer, "it is reachable again");
    Objects.requireNonNull(latest)
        .cancel(() -> events.accept(new PairEvent.FencingCancelled(peer)));
  }

  void end() {
    Objects.requireNonNull(latest).end();
  }
}
