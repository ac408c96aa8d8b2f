package dev.drover.takeover;

import dev.drover.takeover.Machine.Power;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Lists the states in which a pair can be when its first member notices the loss. */
final class Onsets {
  /** Even a favoured member that counts late notices this. A shorter failure looks like a split. */
  private static final int SHORTEST_SWITCH_FAILURE = 2 * Times.SKEW + 1;

  private Onsets() {}

  static List<Move> of(Setting setting) {
    List<Move> onsets = new ArrayList<>();
    for (Move ofA : members(setting, Name.A, blank(setting))) {
      for (Move ofBoth : members(setting, Name.B, ofA)) {
        skews(ofBoth).forEach(skewed -> onsets.addAll(causes(skewed)));
      }
    }
    return onsets;
  }

  private static Move blank(Setting setting) {
    Machine idle = Machine.running(Daemon.IDLE);
    World world = new World(setting, idle, idle, Outage.NONE, setting.scene().faultLimit(), 0, 0);
    return new Move(setting.lineup().toString(), world);
  }

  /** Members that take turns can disagree about the priorities, so each may yield or not. */
  private static List<Move> members(Setting setting, Name name, Move before) {
    boolean hasStatus = setting.device().hasStatus();
    if (setting.lineup().of(name).kind() != Plan.Kind.TURNS) {
      Timetable timetable = setting.timetable(name);
      Member member =
          setting.design().usesProduct()
              ? ProductMember.atLoss(timetable, hasStatus)
              : SlotMember.atLoss(timetable, hasStatus);
      return List.of(new Move(before.cause(), before.next().with(name, Daemon.of(member, 0))));
    }
    List<Move> moves = new ArrayList<>();
    for (boolean yields : List.of(false, true)) {
      TurnChoice choice = TurnChoice.of(setting.scene().turns(), name, yields);
      World world = before.next().with(name, Daemon.of(TurnMember.atLoss(choice, hasStatus), 0));
      moves.add(then(before, name + (yields ? " yields" : " does not yield"), world));
    }
    return moves;
  }

  private static List<Move> skews(Move before) {
    World world = before.next();
    List<Move> moves = new ArrayList<>(List.of(before));
    for (Name late : Name.values()) {
      for (int skew = 1; skew <= world.setting().scene().skew(); skew++) {
        World skewed = world.with(late, Daemon.of(memberOf(world, late), skew));
        moves.add(then(before, "%s counts %d s late".formatted(late, skew), skewed));
      }
    }
    return moves;
  }

  private static List<Move> causes(Move before) {
    return switch (before.next().setting().scene().onset()) {
      case SPLIT -> List.of(before);
      case POWER_LOSS -> deaths(before, Power.OFF, " has lost its power");
      case HANG -> deaths(before, Power.ON, " hangs");
      case SPLIT_DURING_RESTART -> restarts(before);
      case SWITCH_FAILURE ->
          List.of(
              switchFailure(before, Outage.SWITCH),
              switchFailure(before, Outage.SWITCH_BUT_NOT_DEVICES));
    };
  }

  private static List<Move> deaths(Move before, Power power, String what) {
    List<Move> moves = new ArrayList<>();
    for (Name dead : Name.values()) {
      moves.add(then(before, dead + what, before.next().with(dead, Machine.dead(power))));
    }
    return moves;
  }

  private static List<Move> restarts(Move before) {
    List<Move> moves = new ArrayList<>();
    for (Name member : Name.values()) {
      for (int limit : List.of(Times.START_AFTER_CRASH, Times.START_AFTER_ANNOUNCEMENT)) {
        for (int downTime = 1; downTime <= limit; downTime++) {
          moves.add(restart(before, member, downTime, limit));
        }
      }
    }
    return moves;
  }

  private static Move restart(Move before, Name member, int downTime, int limit) {
    World world = before.next();
    Name partner = member.partner();
    Member awaiting = memberOf(world, partner).awaitingRestart(limit);
    World next =
        world
            .with(member, world.of(member).daemon().restarted(downTime, false))
            .with(partner, Daemon.of(awaiting, world.of(partner).daemon().startsIn()));
    return then(
        before, "%s's daemon restarts in %d s of %d".formatted(member, downTime, limit), next);
  }

  private static Move switchFailure(Move before, Outage outage) {
    World world = before.next().with(outage);
    for (int i = 0; i < SHORTEST_SWITCH_FAILURE; i++) {
      world = Ticks.after(world).get(0);
    }
    return then(
        before, "outage of %s for %d s so far".formatted(outage, SHORTEST_SWITCH_FAILURE), world);
  }

  private static Member memberOf(World world, Name name) {
    return Objects.requireNonNull(world.of(name).daemon().member());
  }

  private static Move then(Move before, String cause, World next) {
    return new Move(before.cause() + ", " + cause, next);
  }
}
