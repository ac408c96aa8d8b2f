package dev.drover.takeover;

import dev.drover.takeover.Scene.Fault;
import java.util.ArrayList;
import java.util.List;

/** Lists the faults that can begin or end between two ticks. */
final class Faults {
  /** The soonest and the latest that a new daemon starts, by how the last one has ended. */
  private static final List<Integer> DOWN_TIMES =
      List.of(1, Times.START_AFTER_CRASH, Times.START_AFTER_ANNOUNCEMENT);

  private Faults() {}

  static List<Move> in(World world) {
    List<Move> moves = new ArrayList<>();
    for (Outage rest : world.outage().recoveries()) {
      moves.add(recover(world, rest));
    }
    if (world.faultsLeft() == 0) {
      return moves;
    }
    World spent = world.spendingFault();
    for (Fault fault : world.setting().scene().faults()) {
      if (world.outage() == Outage.NONE) {
        fault.outages().forEach(it -> moves.add(new Move("outage of " + it, spent.with(it))));
      }
      for (Name member : Name.values()) {
        moves.addAll(ofMember(spent, member, fault));
      }
    }
    return moves;
  }

  /** The time to reconnect counts from the first port, so the other one may return a bit later. */
  private static Move recover(World world, Outage rest) {
    boolean beginsReunion = world.setting().scene().hasReunion() && world.reunionIn() == 0;
    World next = beginsReunion ? world.withReunionIn(Times.RECONNECT) : world;
    return new Move(
        rest == Outage.NONE ? "the outage ends" : "all returns but " + rest, next.with(rest));
  }

  private static List<Move> ofMember(World world, Name member, Fault fault) {
    Daemon daemon = world.of(member).daemon();
    Job job = daemon.job();
    if (fault == Fault.CRASH && daemon.member() != null && daemon.startsIn() == 0) {
      return crashes(world, member);
    }
    if (job == null || !job.isCall()) {
      return List.of();
    }
    if (fault == Fault.FAILED_CALL) {
      Daemon failed = daemon.with(null).handle(Event.CALL_FAILED, world.setting().device());
      return List.of(hit(world, member, "'s call fails", failed));
    }
    if (fault == Fault.HUNG_AGENT) {
      return List.of(hit(world, member, "'s agent hangs", daemon.with(job.hung())));
    }
    return List.of();
  }

  private static List<Move> crashes(World world, Name member) {
    boolean keepsCall = !world.setting().design().has(Rule.AGENT_ENDS_WITH_DAEMON);
    List<Move> moves = new ArrayList<>();
    for (int downTime : DOWN_TIMES) {
      Daemon restarted = world.of(member).daemon().restarted(downTime, keepsCall);
      moves.add(hit(world, member, "'s daemon is down for " + downTime + " s", restarted));
    }
    return moves;
  }

  private static Move hit(World world, Name member, String what, Daemon daemon) {
    return new Move(member + what, world.with(member, world.of(member).with(daemon).withFault()));
  }
}
