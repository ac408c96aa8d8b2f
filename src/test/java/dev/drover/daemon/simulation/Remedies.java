package dev.drover.daemon.simulation;

import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Step.Trigger;
import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Does what {@code status} advises, as a careful operator would. */
final class Remedies {
  private static final Pattern COMMAND = Pattern.compile("\"command\" : \"([^\"]+)\"");
  private static final Pattern CONFIRMATION =
      Pattern.compile("drover fence confirm --it-is-off (--accept-data-loss )?(\\w+)");
  private static final Pattern RUNNING_MACHINE =
      Pattern.compile(
          "The machine of (\\w+) is on: [^\"]* power it off and check the status again");
  private static final Pattern REPLICATION_TEST = Pattern.compile("nc -zv [0-9.]+ 7801");
  private static final Pattern CLEANUP = Pattern.compile("drover resource cleanup ([a-z][\\w-]*)");
  private static final Pattern END_OF_MAINTENANCE =
      Pattern.compile(
          "drover (?:node maintenance --off (\\w+)|resource manage [\\w-]+|property unset maintenance-mode)");

  /** The time in which the heartbeats of a machine that was turned off are missed. */
  private static final Duration POWER_OFF_TIME = Duration.ofSeconds(5);

  private static final Duration RESPONSE_TIME = Duration.ofSeconds(8);

  /** The delays of a pair and the timeout of the device. */
  private static final Duration FENCING_ATTEMPT_TIME = Duration.ofSeconds(90);

  private static final Duration ELECTION_TIME = Duration.ofSeconds(10);

  private final SimulatedCluster cluster;

  Remedies(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Ends a wait. Machines that are confirmed to be off stay so until a repair. */
  void end(OperatorWaits.Waiting wait) {
    end(wait, patience -> false);
  }

  /**
   * Ends a wait, but does not interfere with a first attempt to fence or an election, which may yet
   * succeed.
   *
   * @param postpone arranges another look at the status; false if the first look is that long ago
   */
  void end(OperatorWaits.Waiting wait, Predicate<Duration> postpone) {
    cluster.log("operator", "the cluster waits: " + wait.reason());
    if (wait.remedy() == OperatorWaits.Remedy.REPAIR) {
      repair();
      return;
    }
    String member =
        wait.members().stream()
            .map(machine -> machine.name)
            .max(Comparator.comparing(cluster.lastLeader()::equals))
            .orElseThrow();
    readStatus(
        member,
        status -> {
          if (status.contains("and then takes over alone")) {
            return; // The checks of progress require that it does.
          }
          List<String> commands = commandsIn(status);
          List<String> running =
              RUNNING_MACHINE.matcher(status).results().map(on -> on.group(1)).distinct().toList();
          if (!running.isEmpty() && wait.remedy() != OperatorWaits.Remedy.END_OF_MAINTENANCE) {
            running.forEach(this::powerOff);
            cluster.time.after(
                POWER_OFF_TIME, () -> readStatus(member, later -> confirmAdvised(member, later)));
          } else if (wait.remedy() == OperatorWaits.Remedy.CONFIRMATION_OR_REPAIR
              || wait.remedy() == OperatorWaits.Remedy.END_OF_MAINTENANCE
              || !matches(CONFIRMATION, commands).isEmpty()
              || !postpone.test(patienceFor(status))) {
            follow(wait, member, commands);
          }
        });
  }

  private static Duration patienceFor(String status) {
    if (status.contains(" is being fenced, because ")) {
      return FENCING_ATTEMPT_TIME;
    }
    boolean mayElect =
        status.contains("If this persists") || status.contains("until they have elected one");
    return mayElect ? ELECTION_TIME : Duration.ZERO;
  }

  private void follow(OperatorWaits.Waiting wait, String member, List<String> commands) {
    boolean isMaintenance = wait.remedy() == OperatorWaits.Remedy.END_OF_MAINTENANCE;
    List<Matcher> advised = matches(isMaintenance ? END_OF_MAINTENANCE : CONFIRMATION, commands);
    boolean isRepairable =
        wait.remedy() == OperatorWaits.Remedy.CONFIRMATION_OR_REPAIR
            || (wait.remedy() == OperatorWaits.Remedy.CONFIRMATION_OR_RECONNECTION
                && commands.contains("ping " + Setup.POWER_SWITCH.host()));
    if (advised.isEmpty() && isRepairable) {
      repair();
    } else if (advised.isEmpty()
        && wait.remedy() == OperatorWaits.Remedy.CONFIRMATION_OR_UNBLOCKING
        && !matches(REPLICATION_TEST, commands).isEmpty()) {
      cluster.faults.ongoing.endAll(Kind.BLOCK_REPLICATION::equals);
    } else if (advised.isEmpty()) {
      cluster.violate(
          Guarantee.STATUS_TRUTHFUL,
          "the cluster waits (%s), but the status of %s advises only %s"
              .formatted(wait.reason(), member, commands));
    } else if (isMaintenance) {
      cluster.expectations.endProtection();
      cluster.faults.ongoing.endAll(Kind.MAINTENANCE::equals);
      advised.stream()
          .flatMap(command -> Stream.ofNullable(command.group(1)))
          .forEach(node ->
              cluster.operator.insist(
                  "amend", Operator.nodeAttribute(node, "maintenance", "false")));
      if (!cluster.changes.file().manages("web")) {
        cluster.operator.insistOn(
            new ClusterFile(cluster.setup).edit(cluster.changes.file().edits()).edit("manage"));
      }
    } else {
      confirmAll(member, advised);
    }
  }

  private void confirmAdvised(String member, String status) {
    confirmAll(member, matches(CONFIRMATION, commandsIn(status)));
  }

  private void confirmAll(String member, List<Matcher> advised) {
    // The first command for a node belongs to the most urgent problem.
    Set<String> nodes = new HashSet<>();
    advised.stream()
        // The member that gets the commands is turned off last.
        .filter(command -> advised.size() == 1 || !command.group(2).equals(member))
        .filter(command -> nodes.add(command.group(2)))
        .forEach(command -> confirm(member, command.group(2), command.group(1) != null));
  }

  private void powerOff(String node) {
    cluster.faults.begin(
        new Step(cluster.time.millis(), Trigger.NOW, Kind.POWER_LOSS, node, "", 0),
        cluster.machine(node));
  }

  private void confirm(String member, String node, boolean acceptsLoss) {
    powerOff(node);
    cluster.time.after(
        POWER_OFF_TIME,
        () -> {
          if (!cluster.machine(node).isOn()) {
            cluster.operator.sendAndTrace(
                member.equals(node) ? otherMemberThan(node) : member,
                "fence-confirm",
                acceptsLoss ? Map.of("node", node, "lose", "") : Map.of("node", node));
          }
        });
  }

  /** An outdated member advises to turn it off, and to confirm that on the other one. */
  private String otherMemberThan(String node) {
    return cluster.machines().stream()
        .filter(machine -> machine.member().isPresent())
        .map(machine -> machine.name)
        .findFirst()
        .orElse(node);
  }

  /** Ends all faults, and starts every machine and daemon. */
  private void repair() {
    cluster.faults.ongoing.endAll(kind -> kind != Kind.STANDBY && kind != Kind.MAINTENANCE);
    for (SimulatedMachine machine : cluster.machines()) {
      if (cluster.nodes.isListed(machine)) {
        machine.powerOn(cluster.time.random("boot", machine.name).between(1_000, 5_000));
        machine.start();
      }
    }
  }

  /**
   * Runs the cleanups that {@code status} advises for services that have failed too often on a
   * node. The cluster must recover from other failures by itself.
   *
   * @return false if no member leads
   */
  boolean cleanUpFailures() {
    Optional<ClusterState> state = cluster.activeLeader().map(ActiveLeader::state);
    Set<String> waiting = new HashSet<>();
    for (NodeState node : state.map(known -> known.status().nodes()).orElse(List.of())) {
      FailCount.read(node.attributes(), InstanceName::primitiveOf)
          .forEach((resource, failures) -> {
            String service = ClusterFile.serviceOf(resource);
            if (cluster.failedServices.contains(service)
                && failures.count().value() >= cluster.changes.file().failureLimit(service)) {
              waiting.add(service);
            }
          });
    }
    if (cluster.failedServices.contains("web") && cluster.changes.file().failureLimit("web") == 1) {
      waiting.add("web"); // an interrupted operation is not counted, but its `on-fail` applies
    }
    if (state.isPresent() && !waiting.isEmpty()) {
      String leader = cluster.lastLeader();
      readStatus(
          leader,
          status ->
              matches(CLEANUP, commandsIn(status)).stream()
                  .map(command -> command.group(1))
                  .filter(resource -> waiting.contains(ClusterFile.serviceOf(resource)))
                  .forEach(resource -> repairAndCleanUp(leader, resource)));
    }
    return state.isPresent();
  }

  /** A cleanup does not end a hang, and {@code on-fail: block} forbids the cluster to do so. */
  private void repairAndCleanUp(String leader, String resource) {
    String service = ClusterFile.serviceOf(resource);
    if (cluster.changes.file().blocksAfterFailedMonitor(service)) {
      cluster.machines().forEach(machine -> machine.services.endIfHanging(service));
    }
    cluster.operator.change(leader, "cleanup", Map.of("resource", resource), () -> {});
  }

  /** Passes on the status of a member, unless it does not answer in time. */
  private void readStatus(String member, Consumer<String> follow) {
    long askedMillis = cluster.time.millis();
    cluster.operator.send(
        member,
        "status",
        Map.of("check", "", "as", "json"),
        response -> {
          cluster.log(member, "status: " + response.text());
          if (response.exitCode() != CommandResponse.UNAVAILABLE
              && cluster.time.millis() - askedMillis < RESPONSE_TIME.toMillis()) {
            follow.accept(response.text());
          }
        });
  }

  private static List<String> commandsIn(String status) {
    return COMMAND.matcher(status).results().map(found -> found.group(1)).distinct().toList();
  }

  private static List<Matcher> matches(Pattern pattern, List<String> commands) {
    return commands.stream().map(pattern::matcher).filter(Matcher::matches).toList();
  }
}
