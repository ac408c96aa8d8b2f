package dev.drover.daemon.pair;

import dev.drover.controller.PairSlots;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.membership.DaemonRestarts;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.fencing.SlotGate;
import dev.drover.fencing.slots.SlotPlan;
import dev.drover.fencing.slots.SlotTerms;
import dev.drover.model.DurationFormat;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.FencingAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fences a lost partner in the slots of a plan. On the event loop only. */
final class SlotTiming implements FencingTiming, SlotGate.Surroundings {
  /** What a member needs to count its slots. */
  record Sources(
      NodeContext context,
      Membership membership,
      LastMutualContact contact,
      DaemonRestarts restarts,
      NetworkCheck networkCheck,
      FencingService fencingService) {}

  private static final Duration NETWORK_CHECK_INTERVAL = Duration.ofMillis(250);

  /** A new daemon notices an absent partner at a check, and then asks its device. */
  private static final Duration TIME_TO_NOTICE = Duration.ofSeconds(2);

  /** An overloaded daemon seems to be catching up all the time, and must still fence. */
  private static final int CYCLES_OF_PATIENCE = 2;

  private final Sources sources;
  private final NodeContext context;
  private final SlotPlan plan;
  private final String partner;
  private final Instant lostAt;
  private final Instant lastContact;
  private @Nullable SlotGate gate;
  private long firstSlotMs;
  private boolean hasNetwork = true;
  private boolean isEnded;

  /** Creates the timing of a member that has just given up its partner, and has its network. */
  SlotTiming(Sources sources, SlotPlan plan, String partner) {
    this.sources = sources;
    this.context = sources.context();
    this.plan = plan;
    this.partner = partner;
    this.lostAt = context.monotonicClock().instant();
    this.lastContact = sources.contact().lastWith(partner).orElse(lostAt);
  }

  @Override
  public Duration start(
      FencingAssignment planned, ClusterState state, FencingService.ResultListener ended) {
    SlotGate opened = gate == null ? openGate(planned, state) : gate;
    sources.fencingService().startFencingInSlots(planned, state, context.node(), opened, ended);
    // A favoured member that misses its slot outlasts that of its partner.
    long untilMs = plan.favours(context.node()) ? plan.first().lengthMs() : firstSlotMs;
    return Duration.ofMillis(Math.max(1, untilMs - timeMs()));
  }

  private SlotGate openGate(FencingAssignment planned, ClusterState state) {
    SlotTerms terms =
        new PairSlots(state, List.of(context.node(), partner), context.clock().instant())
            .terms(
                plan,
                planned,
                timeMs(),
                context.site().timeouts().unresponsive().plus(timeOfNewDaemon()),
                timeForPartnersRestart());
    firstSlotMs = terms.timetable().firstStartMs();
    if (!terms.timetable().isFavoured()) {
      context
          .logger()
          .log(
              "%s may be fencing this member too: this member's first slot begins %s after the loss, unless %1$s is off"
                  .formatted(partner, DurationFormat.format(Duration.ofMillis(firstSlotMs))));
    }
    SlotGate opened = sources.fencingService().newSlotGate(partner, terms, this);
    gate = opened;
    checkNetwork();
    return opened;
  }

  /** Returns how long after its start a daemon without contact may need until it can fence. */
  private Duration timeOfNewDaemon() {
    Membership membership = sources.membership();
    return membership
        .lossConfirmation()
        .bootTimeout()
        .plus(membership.nodeTimeout().get())
        .plus(TIME_TO_NOTICE);
  }

  private Duration timeForPartnersRestart() {
    return sources
        .restarts()
        .latestUnseenStart(partner)
        .map(start -> Duration.between(context.pauses().runningTime(), start))
        .map(untilStart -> untilStart.plus(timeOfNewDaemon()))
        .filter(left -> !left.isNegative())
        .orElse(Duration.ZERO);
  }

  private void checkNetwork() {
    if (!isEnded && sources.networkCheck().hasAddresses()) {
      sources
          .networkCheck()
          .check(isReachable -> {
            hasNetwork = isReachable;
            context.loop().schedule(NETWORK_CHECK_INTERVAL, this::checkNetwork);
          });
    }
  }

  @Override
  public long timeMs() {
    return since(lastContact).toMillis() - plan.leadMs();
  }

  private Duration since(Instant time) {
    return Duration.between(time, context.monotonicClock().instant());
  }

  @Override
  public boolean hasNetwork() {
    return hasNetwork;
  }

  @Override
  public boolean isCatchingUp() {
    // A short stall must not cost the favoured member its slot.
    boolean mayWait = !plan.favours(context.node()) || context.pauses().hadLongPauseSince(lostAt);
    return mayWait
        && !context.pauses().timeToCatchUp().isZero()
        && since(lostAt).toMillis() < CYCLES_OF_PATIENCE * plan.cycleMs();
  }

  @Override
  public void end() {
    isEnded = true;
    if (gate != null) {
      gate.close();
    }
  }
}
