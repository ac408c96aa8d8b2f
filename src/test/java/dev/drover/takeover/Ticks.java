package dev.drover.takeover;

import dev.drover.takeover.Machine.Power;
import java.util.ArrayList;
import java.util.List;

/** Lets time pass: agents send their commands, devices cut the power, and then members react. */
final class Ticks {
  private Ticks() {}

  /** Returns each state one tick later. They differ in how long a device will take. */
  static List<World> after(World world) {
    if (world.mustOutageEnd()) {
      return List.of();
    }
    List<World> next = new ArrayList<>();
    for (World sentByA : send(world.withOlderOutage(), Name.A)) {
      for (World sentByBoth : send(sentByA, Name.B)) {
        next.add(reunite(react(react(cutPower(sentByBoth), Name.A), Name.B)));
      }
    }
    return next;
  }

  private static List<World> send(World world, Name caller) {
    Daemon daemon = world.of(caller).daemon();
    Job job = daemon.job();
    if (job == null || !job.isAboutToSend() || !world.outage().leavesDevice(caller)) {
      return List.of(world);
    }
    Name target = caller.partner();
    List<World> sent = new ArrayList<>();
    for (int offTime = 1; offTime <= world.setting().device().offTime(); offTime++) {
      sent.add(
          world
              .with(caller, daemon.with(job.sent(offTime)))
              .with(target, world.of(target).commanded(offTime)));
    }
    return sent;
  }

  private static World cutPower(World world) {
    Power afterCut = world.setting().design().has(Rule.SEPARATE_ON) ? Power.OFF : Power.REBOOTED;
    return world.with(Name.A, world.a().tick(afterCut)).with(Name.B, world.b().tick(afterCut));
  }

  private static World react(World world, Name member) {
    Device device = world.setting().device();
    boolean isPartnerOff = world.of(member.partner()).power() == Power.OFF;
    Daemon next =
        world
            .of(member)
            .daemon()
            .runJob(device, world.outage().leavesDevice(member), isPartnerOff)
            .tick(device, world.outage().leavesNetwork(member));
    return world.with(member, next);
  }

  /** Members that meet kill their agents, but a command that was sent still acts. */
  private static World reunite(World world) {
    if (world.reunionIn() == 0) {
      return world;
    }
    World later = world.withReunionIn(world.reunionIn() - 1);
    return later.reunionIn() > 0
        ? later
        : later.with(Name.A, Daemon.IDLE).with(Name.B, Daemon.IDLE);
  }
}
