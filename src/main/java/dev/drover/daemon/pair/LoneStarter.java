package dev.drover.daemon.pair;

import dev.drover.controller.pair.PairEvent;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.NetworkCheck;
import dev.drover.daemon.membership.StartupLogSelection;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the facts and carries out the effects of a start without the other member of a pair. On
 * the event loop only.
 */
final class LoneStarter {
  private final NodeContext context;
  private final Membership membership;
  private final StartupLogSelection log;
  private final NetworkCheck networkCheck;
  private final FailoverFacts facts;
  private final LoneStartPermit permit;
  private final Consumer<String> restart;
  private final Consumer<PairEvent> events;

  /**
   * Creates a starter that has done nothing yet.
   *
   * @param restart ends this process for a reason
   */
  LoneStarter(
      NodeContext context,
      Membership membership,
      NetworkCheck networkCheck,
      FailoverFacts facts,
      Consumer<String> restart,
      Consumer<PairEvent> events) {
    this.context = context;
    this.membership = membership;
    this.log = membership.log();
    this.networkCheck = networkCheck;
    this.facts = facts;
    this.permit = new LoneStartPermit(context);
    this.restart = restart;
    this.events = events;
  }

  /** Keeps the permit current while this member has all committed entries. */
  void updatePermit() {
    RaftReplica replica = log.replica();
    if (replica != null && replica.leader() != null && replica.isComplete()) {
      permit.set(facts.permitLoneStart());
    }
  }

  /** Returns the other member if it is silent, and this one may start without it; else null. */
  @Nullable String findDispensableMember() {
    String other = facts.isPlainPair() ? otherMember() : null;
    try {
      return other != null
              && !facts.sendsHeartbeats(other)
              && permit.isGiven()
              && log.hasUndamagedLog()
          ? other
          : null;
    } catch (IOException reportedWhenTheLogIsOpened) {
      return null;
    }
  }

  private @Nullable String otherMember() {
    return context.site().memberNames().stream()
        .filter(name -> !name.equals(context.node()))
        .findFirst()
        .orElse(null);
  }

  void lookFor(String member) {
    List<Address> addresses =
        context.site().member(member).map(SiteConfiguration.Member::addresses).orElse(List.of());
    networkCheck.checkListener(
        addresses,
        listens ->
            networkCheck.check(hasNetwork ->
                events.accept(
                    new PairEvent.LookedFor(
                        member,
                        !listens && member.equals(findDispensableMember()),
                        membership.lossConfirmation().hadTimeToConnect(member),
                        hasNetwork,
                        context.monotonicClock().instant()))));
  }

  void openLog(String member) {
    try {
      if (log.needsPreviousLogWithout(member)) {
        log.continueFromPreviousLog(
            facts.obeyedEpoch(),
            previous -> previous.afterLoneStart(context.node(), member, false));
      } else {
        log.openWithoutOthers();
      }
    } catch (IOException e) {
      context.logger().warn("the log cannot be opened: " + e.getMessage());
    }
    RaftReplica replica = log.replica();
    events.accept(
        new PairEvent.LogOpenedAlone(
            member,
            replica != null && facts.needsNoFencing(),
            replica != null && replica.isOnlyVoter()));
  }

  void restartAndWait(String reason) {
    permit.set(false);
    context.logger().warn(reason + ": this member restarts, and waits");
    restart.accept(reason);
  }

  /** Returns whether an epoch began with a start alone, and must lose against this member's log. */
  boolean isOutranked(long epoch) {
    try {
      return log.outranksLoneStart(epoch);
    } catch (IOException reportedWhenTheLogIsOpened) {
      return false;
    }
  }

  /** Returns the same, and also true once this member's log has won against that epoch. */
  boolean isLosing(long epoch) {
    RaftReplica replica = log.replica();
    return isOutranked(epoch)
        || (LogIdentity.isLoneStart(epoch) && replica != null && replica.epoch() > epoch);
  }

  /** Lets this member's log win against an epoch that {@link #isOutranked}. */
  void outrank(String member, long epoch) {
    if (context.site().members().size() != 2) {
      context
          .logger()
          .warn(
              "`%s` has started alone with the state of a former pair, and is ignored%nhint: stop its daemon, and empty the directory `log` of its data"
                  .formatted(member));
      return;
    }
    try {
      if (log.openWithoutOthers()) {
        events.accept(new PairEvent.OutdatedRivalFound(member, epoch));
      }
    } catch (IOException e) {
      context.logger().warn("the log cannot be opened: " + e.getMessage());
    }
  }
}
