package dev.drover.daemon.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A {@link SimulatedCluster} that a test drives step by step. Time passes only while the test
 * waits. The checks of safety, fencing and internal errors run as in every story. {@code
 * -Ddrover.seed=N} draws other delays.
 */
public final class ScriptedCluster implements AutoCloseable {
  private static final long SEED = Long.getLong("drover.seed", 1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  /** Longer than any daemon is awaited before its node is fenced. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(60);

  public final SimulatedCluster simulation;
  private final List<String> lines = new ArrayList<>();

  /** Creates the machines, which have no power yet. */
  public ScriptedCluster(Setup setup) {
    simulation =
        new SimulatedCluster(
            new Setup(SEED, setup.members(), setup.workers(), setup.features(), setup.file()),
            lines::add);
  }

  /** Returns a cluster whose machines are all up, with {@code web} on {@code n1}. */
  public static ScriptedCluster started(int members, Setup.Feature... features) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 0, features));
    return cluster.start(cluster.configuration());
  }

  /** Returns the configuration of the setup, except that {@code web} prefers {@code n1}. */
  public String configuration() {
    return simulation.setup.configuration().replaceFirst("(locate: web, on:) \\w+", "$1 n1");
  }

  /** Boots all machines, applies a configuration, and waits until {@code web} is monitored. */
  public ScriptedCluster start(String configuration) {
    boot(simulation.setup.machineNames().toArray(String[]::new));
    apply(configuration);
    await("web is monitored", () -> isLogged("web on ", ": monitor succeeded"));
    awaitIdle();
    return this;
  }

  public void boot(String... names) {
    Stream.of(names).forEach(name -> machine(name).powerOn(Duration.ZERO));
  }

  /** Waits for a leader, and applies a configuration. */
  public void apply(String configuration) {
    awaitLeader();
    succeed("config-apply", Map.of("name", "cluster.yaml", "text", configuration));
  }

  public SimulatedMachine machine(String name) {
    return simulation.machine(name);
  }

  /** Begins a step, and returns what ends it. */
  public Runnable begin(Step.Kind kind, String node) {
    return begin(kind, node, "");
  }

  /** The same for a step with an argument. */
  public Runnable begin(Step.Kind kind, String node, String argument) {
    return begin(new Step(simulation.time.millis(), Step.Trigger.NOW, kind, node, argument, 0));
  }

  /** Begins a step that ends by itself, such as a pause. */
  public void beginFor(Step.Kind kind, String node, Duration time) {
    begin(new Step(simulation.time.millis(), Step.Trigger.NOW, kind, node, "", time.toMillis()));
  }

  private Runnable begin(Step step) {
    simulation.log("test", step.toString());
    return simulation.faults.begin(step, machine(step.node()));
  }

  /** Cuts the power supply of a machine, and returns what restores it. */
  public Runnable cutPower(String node) {
    return begin(Step.Kind.POWER_LOSS, node);
  }

  /** Makes the fencing device fail, and returns what repairs it. */
  public Runnable breakFencing() {
    return begin(Step.Kind.DEVICE_FAILS, "n1");
  }

  /** Stops daemons gracefully at the same time, and turns each machine off after its daemon. */
  public void shutDown(String... nodes) {
    Stream.of(nodes).forEach(node -> machine(node).shutDown());
    powerOffWhenStopped(nodes);
  }

  /** Stops a node as {@code drover cluster stop} does, and turns its machine off. */
  public void stopByCommand(String node) {
    assertEquals("", succeed("node-stop", Map.of("nodes", node)), this::log);
    powerOffWhenStopped(node);
  }

  private void powerOffWhenStopped(String... nodes) {
    List<SimulatedMachine> stopping = Stream.of(nodes).map(this::machine).toList();
    await(
        List.of(nodes) + " have stopped",
        () -> {
          stopping.stream()
              .filter(each -> each.process() == null)
              .forEach(SimulatedMachine::powerOff);
          return stopping.stream().noneMatch(SimulatedMachine::isOn);
        });
  }

  /** Restarts a daemon gracefully, and waits for the new one. */
  public void restart(String node) {
    DaemonProcess before = machine(node).process();
    machine(node).restart();
    await(
        node + " has restarted",
        () -> machine(node).process() != before && machine(node).isRunning());
  }

  /** Sends a command to the first member that runs, and returns its response. */
  public CommandResponse send(String command, Map<String, String> arguments) {
    await("a member runs", () -> runningMembers().findAny().isPresent());
    return sendTo(runningMembers().findFirst().orElseThrow(), command, arguments);
  }

  public CommandResponse sendTo(String member, String command, Map<String, String> arguments) {
    CompletableFuture<CommandResponse> response = new CompletableFuture<>();
    simulation.operator.send(member, command, arguments, response::complete);
    await("`" + command + "` is answered", response::isDone);
    return response.join();
  }

  /** Sends a command that must succeed, and returns its output. */
  public String succeed(String command, Map<String, String> arguments) {
    CommandResponse response = send(command, arguments);
    assertEquals(CommandResponse.OK, response.exitCode(), () -> response.text() + "\n" + log());
    return response.text();
  }

  public String status() {
    return send("status", Map.of()).text();
  }

  public String events() {
    return send("events", Map.of()).text();
  }

  private Stream<String> runningMembers() {
    return simulation.setup.memberNames().stream().filter(name -> machine(name).isRunning());
  }

  private Optional<ActiveLeader> leaderOn(String member) {
    return machine(member).member().map(ClusterMember::activeLeader);
  }

  /** Waits until a member leads and decides, and returns its name. */
  public String awaitLeader() {
    Supplier<Optional<String>> leader =
        () ->
            runningMembers()
                .filter(name -> leaderOn(name).map(ActiveLeader::clusterController).isPresent())
                .findFirst();
    await("a member leads", () -> leader.get().isPresent());
    return leader.get().orElseThrow();
  }

  /** Waits for a leader, and returns another member: the last one, which web does not prefer. */
  public String awaitFollower() {
    String leader = awaitLeader();
    return simulation.setup.memberNames().stream()
        .filter(name -> !name.equals(leader))
        .reduce((first, second) -> second)
        .orElseThrow();
  }

  /** Waits until the leader has no pending actions. */
  public void awaitIdle() {
    await(
        "the cluster is idle",
        () -> !leaderOn(awaitLeader()).orElseThrow().clusterController().isBusy());
  }

  public void awaitStatus(String text) {
    await("the status contains `" + text + "`", () -> status().contains(text));
  }

  public void awaitAllOnline() {
    awaitStatus("Online: [ " + String.join(" ", simulation.setup.nodeNames()) + " ]");
  }

  /** Waits until a problem contains a text, wherever its lines are broken. */
  public void awaitProblem(String text) {
    await(
        "a problem contains `" + text + "`",
        () -> send("status", Map.of("check", "")).text().replaceAll("\\s+", " ").contains(text));
  }

  public void awaitLog(String text) {
    awaitLog(text, 1);
  }

  /** Waits until a number of log lines contain a text. */
  public void awaitLog(String text, long count) {
    await(count + " lines with `" + text + "`", () -> countLogLines(text) >= count);
  }

  public void awaitRunning(String service, String node) {
    await(service + " runs on " + node, () -> isRunning(service, node));
  }

  /** Waits until a service runs on any node but one. */
  public void awaitRunningElsewhere(String service, String node) {
    await(
        service + " runs on another node than " + node,
        () ->
            simulation.setup.nodeNames().stream()
                .anyMatch(other -> !other.equals(node) && isRunning(service, other)));
  }

  /** Waits until an agent has begun a call such as {@code start web n1}. */
  public void awaitCall(String call) {
    await(call, () -> countCalls(call) > 0);
  }

  /** Lets time pass until a condition holds. The condition may send commands. */
  public void await(String description, BooleanSupplier condition) {
    Duration end = now().plus(TIMEOUT);
    while (!condition.getAsBoolean()) {
      assertTrue(now().compareTo(end) < 0, () -> "timed out: " + description + "\n" + log());
      runFor(POLL_INTERVAL);
    }
  }

  public void runFor(Duration duration) {
    try {
      simulation.time.runFor(duration);
    } catch (Violation violation) {
      throw new AssertionError(violation.getMessage() + "\n" + log(), violation);
    }
  }

  public Duration now() {
    return simulation.time.now();
  }

  public boolean isRunning(String service, String node) {
    return machine(node).services.state(service) == SimulatedServices.State.STARTED;
  }

  /** Returns how many calls of agents begin with a text such as {@code stop web}. */
  public long countCalls(String prefix) {
    return simulation.agentCalls.stream().filter(call -> call.startsWith(prefix)).count();
  }

  /** Returns the node of each call that has asked the fence agent for its metadata. */
  public List<String> fenceMetadataReaders() {
    return List.copyOf(simulation.powerSwitch.metadataReaders);
  }

  /** Returns whether one log line contains all texts. */
  public boolean isLogged(String... texts) {
    return lines.stream().anyMatch(line -> Stream.of(texts).allMatch(line::contains));
  }

  public long countLogLines(String text) {
    return lines.stream().filter(line -> line.contains(text)).count();
  }

  public String log() {
    return String.join("\n", lines);
  }

  /** Fails unless the log contains these texts in this order. */
  public void assertLogged(String... texts) {
    String log = log();
    int position = 0;
    for (String text : texts) {
      position = log.indexOf(text, position);
      assertTrue(position >= 0, () -> "`" + text + "` is missing, or too early, in\n" + log);
    }
  }

  /** Waits for any late fencing, and fails unless exactly these nodes were fenced. */
  public void assertFenced(String... nodes) {
    runFor(SETTLING_TIME);
    assertEquals(List.of(nodes), simulation.powerSwitch.fencedNodes, this::log);
  }

  @Override
  public void close() {
    try (simulation) {
      // A violation may not have been thrown yet.
      runFor(FencingCheck.INTERVAL);
    }
  }
}
