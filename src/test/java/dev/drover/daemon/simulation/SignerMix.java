package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Step.Trigger;
import dev.drover.model.config.ResourceConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Draws stories of a validator with a handover. In each burst, the signer has to leave its machine
 * while the chain may halt or a machine lags, and further faults hit the handover.
 */
final class SignerMix {
  private static final String FOLDER = "src/test/simulation/validators/";
  private static final List<String> FILES =
      List.of("peer-and-citizen.yaml", "role-commands.yaml", "followers.yaml");
  private static final List<Long> BURST_STARTS = List.of(50_000L, 300_000L);
  private static final List<Long> BURSTS_WITH_WRONG_CLOCKS = List.of(150_000L, 420_000L);
  private static final long SWITCHOVER_START = 180_000;

  private static final List<Kind> DEPARTURES =
      List.of(
          Kind.POWER_LOSS,
          Kind.ISOLATE,
          Kind.REBOOT,
          Kind.STANDBY,
          Kind.MOVE_AND_CLEAR,
          Kind.KILL_INSTANCE);

  private static final List<Kind> DISTURBANCES =
      List.of(
          Kind.KILL_DAEMON,
          Kind.RESTART,
          Kind.PAUSE_DAEMON,
          Kind.WIPE_DISK,
          Kind.FILL_DISK,
          Kind.SWITCH_OUTAGE,
          Kind.DEVICE_FAILS,
          Kind.CLEANUP,
          Kind.AGENT_FAILS,
          Kind.AGENT_HANGS,
          Kind.HANG_SERVICE);

  final Setup setup;
  private final GivenFile file;
  private final SignerSettings signer;
  private final Dice dice;

  SignerMix(long seed, Dice dice) {
    this.dice = dice;
    file = GivenFile.at(FOLDER + dice.pick(FILES));
    signer = file.signer().orElseThrow();
    Setup drawn = Setup.of(seed, file, Set.of(Feature.ANY_FAULTS));
    if (drawn.isPair() && dice.chance(0.4)) {
      drawn = drawn.with(Feature.WITNESS);
    }
    setup = dice.chance(0.3) ? drawn.with(Feature.SNAPSHOTS) : drawn;
  }

  List<Step> steps() {
    List<Step> steps = new ArrayList<>(clockErrors());
    for (long start : BURST_STARTS) {
      steps.addAll(burst(start));
    }
    if (dice.chance(0.4)) {
      steps.addAll(switchoverToBrokenBackup());
    }
    return steps;
  }

  List<Step> stepsWithWrongClocks() {
    WrongClocks clocks = new WrongClocks(file.nodeNames(), dice);
    List<Step> steps = new ArrayList<>();
    for (long start : BURSTS_WITH_WRONG_CLOCKS) {
      steps.addAll(clocks.around(start));
      steps.addAll(burst(start));
    }
    return steps;
  }

  private List<Step> burst(long start) {
    List<Step> steps = faultsOfChain(start);
    Kind departure = dice.pick(DEPARTURES);
    String node = departure == Kind.MOVE_AND_CLEAR ? Step.BYSTANDER : Step.HOST;
    steps.add(step(start + dice.millis(0, 2), Trigger.NOW, departure, node));
    for (int count = dice.between(0, 3); count > 0; count--) {
      steps.add(furtherFault(start + dice.millis(0, 25)));
    }
    return steps;
  }

  /** The signer cannot begin on the backup, or crashes there. A further fault hits its return. */
  private List<Step> switchoverToBrokenBackup() {
    long start = SWITCHOVER_START;
    long arrival = start + file.handoverTime().toMillis();
    String call = (signer.hasRoles() ? "promote:" : "start:") + signer.service();
    return List.of(
        dice.chance(0.5)
            ? StepGenerator.exact(start, Kind.AGENT_FAILS, Step.BYSTANDER, call, 40_000)
            : step(arrival + dice.millis(0, 10), Trigger.NOW, Kind.KILL_INSTANCE, Step.HOST),
        StepGenerator.exact(start, Kind.SWITCHOVER, Step.BYSTANDER, outermostOfSigner(), 0),
        furtherFault(arrival + dice.millis(0, 15)));
  }

  /** Each clock differs by less than the margin from the others, and from that of the chain. */
  private List<Step> clockErrors() {
    int range = (int) signer.margin().toSeconds() - 1;
    int slowest = dice.between(-range, 0);
    List<Step> steps = new ArrayList<>();
    for (String node : file.nodeNames()) {
      int error = slowest + dice.pick(List.of(0, range, dice.between(0, range)));
      steps.add(StepGenerator.exact(0, Kind.JUMP_CLOCK, node, Integer.toString(error), 0));
    }
    return steps;
  }

  private List<Step> faultsOfChain(long start) {
    List<Step> steps = new ArrayList<>();
    if (dice.chance(0.5)) {
      String lead = dice.pick(List.of("", "ahead"));
      steps.add(
          StepGenerator.exact(
              start + dice.millis(-10, 20), Kind.HALT_CHAIN, anyNode(), lead, dice.millis(5, 60)));
    }
    if (dice.chance(0.7)) {
      String node = dice.chance(0.7) ? Step.BYSTANDER : anyNode();
      String blocks = dice.pick(List.of("1", "2", "5", "15", "200"));
      steps.add(
          StepGenerator.exact(
              start + dice.millis(-15, 10), Kind.LAG, node, blocks, dice.millis(20, 70)));
    }
    return steps;
  }

  private Step furtherFault(long at) {
    Kind kind = dice.pick(dice.chance(0.5) ? DEPARTURES : DISTURBANCES);
    return dice.chance(0.4)
        ? step(at, dice.pick(List.of(Trigger.ASSIGNMENT, Trigger.OPERATION)), kind, Step.SUBJECT)
        : step(at, Trigger.NOW, kind, anyNode());
  }

  private Step step(long at, Trigger trigger, Kind kind, String node) {
    String argument =
        switch (kind) {
          case MOVE_AND_CLEAR -> outermostOfSigner();
          case CLEANUP -> signer.service();
          case KILL_INSTANCE, HANG_SERVICE ->
              node.equals(Step.HOST) ? signer.service() : dice.pick(file.chainServices());
          case AGENT_FAILS, AGENT_HANGS ->
              dice.pick(
                  signer.hasRoles() ? List.of("promote", "demote") : List.of("start", "stop"));
          default -> "";
        };
    long duration =
        switch (kind) {
          case REBOOT, KILL_INSTANCE, HANG_SERVICE, KILL_DAEMON, RESTART, WIPE_DISK, CLEANUP -> 0;
          default -> dice.millis(3, 40);
        };
    return new Step(at, trigger, kind, node, argument, duration);
  }

  private String outermostOfSigner() {
    return file.configuration().resources().stream()
        .filter(
            top -> top.selfAndDescendants().anyMatch(each -> each.id().equals(signer.service())))
        .map(ResourceConfig::id)
        .findFirst()
        .orElseThrow();
  }

  private String anyNode() {
    return dice.pick(file.nodeNames());
  }
}
