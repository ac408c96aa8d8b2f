package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ClusterSession;
import dev.drover.change.ShownConfiguration;
import dev.drover.cli.Drover;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.daemon.simulation.SimulatedServices;
import dev.drover.format.cib.CibWriter;
import dev.drover.model.Role;
import dev.drover.simulator.cluster.ServiceNames;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Compares what {@code --dry-run} prints for files and for daemons with the calls of agents. */
final class ForecastTrial {
  private static final Pattern CHANGE =
      Pattern.compile("(?m)^ *\\* (\\S+) +([^\\s:]+)\\S* +\\((.*?)\\)(.*)$");
  private static final Pattern RIVAL =
      Pattern.compile("(?m)^(?:  now: )?(\\S+) goes to (\\S+) instead of (\\S+) if ");
  private static final Pattern CHOICE_OF_AGENT =
      Pattern.compile("agent (then chooses where|may choose another one) to promote");
  private static final Pattern ONLY_FOR_CLUSTERS =
      Pattern.compile("(resource (restart|switchover)|config|cluster restore|migrate|policy) .*");

  /**
   * The commands that must exit with 1; their forecasts are compared too. A stopped service loses
   * its admission to a waiting one, and a switchover is refused if the scores would undo it.
   */
  private static final Map<ShippedCluster, Set<String>> FAILING =
      Map.of(
          ShippedCluster.FAILOVER_RESERVE,
          Set.of("resource restart api"),
          ShippedCluster.QUARANTINE,
          Set.of("resource switchover api elm --dry-run", "resource switchover api elm"));

  /** Longer than the checks of a new instance take. */
  private static final Duration QUIET_TIME = Duration.ofSeconds(45);

  private static final int MAX_CALLS = 100;

  private final ShippedCluster shipped;
  private final CommandCluster cluster;
  private final SimulatedCluster simulation;
  private final Path folder;
  private final Path original;
  private final Map<String, String> placeholders = new HashMap<>();

  /** Their starts and stops call no resource agent. */
  private final Set<String> devices = new HashSet<>(Set.of("spare"));

  private boolean isUnchanged = true;

  ForecastTrial(ShippedCluster shipped, CommandCluster cluster, Path folder) {
    this.shipped = shipped;
    this.cluster = cluster;
    this.folder = folder;
    simulation = cluster.simulation();
    original = folder.resolve("original.yaml");
  }

  void start() throws IOException {
    Files.writeString(original, shipped.file().text());
    cluster.start();
    onCluster("config apply --force " + original);
    awaitQuiet();
    moveSignerToFirstNode();
    try (ClusterSession session = cluster.client("ann").open()) {
      placeholders.put("CHECKPOINT", ShownConfiguration.read(session).mark());
    }
    placeholders.put("CONVERTED", folder.resolve("converted").toString());
    String main = shipped.service.main();
    String moved = shipped.service.movedResource();
    List<String> nodes = new ArrayList<>(shipped.file().nodeNames());
    String host = nodes.stream().filter(this::hostsService).findFirst().orElseThrow();
    nodes.remove(host);
    boolean hasRoles =
        ServiceNames.primitivesOf(shipped.file().configuration(), moved)
            .anyMatch(part -> shipped.file().maxPromoted(part) > 0);
    shipped
        .file()
        .configuration()
        .allResources()
        .filter(each -> each.agent() != null && each.agent().isFenceDevice())
        .forEach(device -> devices.add(device.id()));
    placeholders.putAll(
        Map.of(
            "HOST",
            host,
            "OTHER",
            nodes.get(0),
            "SERVICE",
            moved,
            "MAIN",
            main,
            " ROLE",
            hasRoles ? " --promoted" : "",
            "ORIGINAL",
            original.toString()));
  }

  /**
   * A signer first starts on whichever node reports a block first. In the forecast for a file
   * without a status, all report at once.
   */
  private void moveSignerToFirstNode() {
    String first = shipped.file().nodeNames().get(0);
    if (shipped.file().signer().isPresent() && !hostsService(first)) {
      onCluster("resource switchover %s %s".formatted(shipped.service.movedResource(), first));
      awaitQuiet();
    }
  }

  private boolean hostsService(String node) {
    SimulatedServices services = simulation.machine(node).services;
    return shipped.service.parts().stream()
        .allMatch(part ->
            shipped.file().maxPromoted(part) > 0
                ? services.mayBePromoted(part)
                : services.runs(part));
  }

  /** Runs a line of the cases. */
  void compare(String line) throws IOException {
    String command = expand(line);
    if (line.startsWith("!")) {
      onCluster(command.substring(1));
      awaitQuiet();
      return;
    }
    String dryRun = command + " --dry-run";
    Map<String, String> forecasts = new LinkedHashMap<>();
    boolean isPolicy = command.startsWith("policy apply ");
    forecasts.put(
        "daemons", isPolicy ? compareRules(command.split(" ", -1)[2]) : onCluster(dryRun));
    // Commands for a file use the built-in rules.
    if (!ONLY_FOR_CLUSTERS.matcher(command).matches()
        && shipped.file().scheduler() == SimulatedCluster.SCHEDULER) {

      forecasts.put("file with the status", onFile(dryRun, saveState()));
      boolean lacksScores =
          shipped.service.parts().stream().anyMatch(shipped.file()::setsPromotionScore);
      if (isUnchanged && !lacksScores) {
        forecasts.put("shipped file", onFile(dryRun, original));
      }
    }
    int earlier = simulation.agentCalls.size();
    onCluster(command);
    awaitQuiet();
    isUnchanged = false;
    List<String> calls =
        simulation.agentCalls.stream()
            .skip(earlier)
            .filter(call -> hasAgent(call.split(" ", -1)[1]))
            .sorted()
            .toList();
    if (isPolicy) {
      PolicyForecast.check(forecasts.get("daemons"), calls, shipped.file().configuration());
      return;
    }
    if (command.startsWith("policy rollback ")) {
      String text = forecasts.get("daemons");
      RollbackForecast.check(text, withForecastSigner(calls, text), this::hasAgent);
      return;
    }
    forecasts.forEach((source, text) ->
        assertThat(callsIn(text))
            .as("%s, `%s`, forecast for the %s:%n%s", shipped, command, source, text)
            .isEqualTo(withForecastSigner(withForecastPrimary(calls, text), text)));
  }

  /**
   * Makes the comparison of {@code policy apply}, but leaves out the faults, which take long. It
   * reads a saved state, because a command would see the simulated chain as halted long ago.
   */
  private String compareRules(String rules) throws IOException {
    StringWriter json = new StringWriter();
    cluster.run(
        new PrintWriter(json),
        new PrintWriter(new StringWriter()),
        "explore",
        "--rules=" + rules,
        "--against=built-in",
        "--max-sequences=1",
        "--output-as=json",
        "--output-dir=" + folder.resolve("differences"),
        saveState().toString());
    return json.toString();
  }

  /** A start on a node that the forecast names as the alternative counts as the listed start. */
  private static List<String> withForecastSigner(List<String> calls, String forecast) {
    Map<String, String> listed = new HashMap<>();
    RIVAL
        .matcher(forecast)
        .results()
        .forEach(rival ->
            listed.put(
                "start %s %s".formatted(rival.group(1), rival.group(2)),
                "start %s %s".formatted(rival.group(1), rival.group(3))));
    return calls.stream().map(call -> listed.getOrDefault(call, call)).sorted().toList();
  }

  /**
   * If the forecast leaves the choice of the one primary to the agent, its promotion and the starts
   * beside it count as those on the listed node.
   */
  private List<String> withForecastPrimary(List<String> calls, String forecast) {
    List<String> chosen = promotedNodes(calls);
    List<String> listed = promotedNodes(callsIn(forecast));
    if (!CHOICE_OF_AGENT.matcher(forecast).find() || chosen.size() != 1 || listed.size() != 1) {
      return calls;
    }
    return calls.stream()
        .map(call -> followsPrimary(call) ? call.replace(chosen.get(0), listed.get(0)) : call)
        .toList();
  }

  private boolean followsPrimary(String call) {
    String resource = call.split(" ", -1)[1];
    return call.startsWith("promote ")
        || (call.startsWith("start ") && shipped.file().maxPromoted(resource) == 0);
  }

  private static List<String> promotedNodes(List<String> calls) {
    return calls.stream()
        .filter(call -> call.startsWith("promote "))
        .map(call -> call.split(" ", -1)[2])
        .toList();
  }

  private String expand(String line) throws IOException {
    String command = line;
    for (Map.Entry<String, String> each : placeholders.entrySet()) {
      command = command.replace(each.getKey(), each.getValue());
    }
    if (command.contains("STOPPED_CIB")) {
      Path cib = folder.resolve("stopped.xml");
      onFile("cluster cib " + cib, original);
      onFile("resource disable " + shipped.service.movedResource(), cib);
      command = command.replace("STOPPED_CIB", cib.toString());
    }
    if (command.contains("EDITED_RULES")) {
      command = command.replace("EDITED_RULES", PolicyForecast.writeEditedRules(folder).toString());
    }
    return command.replace("BACKUP", folder.resolve("backup").toString());
  }

  private boolean hasAgent(String resource) {
    return !devices.contains(resource) && !shipped.file().isNodeCheck(resource);
  }

  private Path saveState() throws IOException {
    StringWriter cib = new StringWriter();
    ActiveLeader leader =
        simulation.machines().stream()
            .flatMap(machine -> machine.member().map(ClusterMember::activeLeader).stream())
            .findFirst()
            .orElseThrow();
    CibWriter.write(leader.clusterController().state(), cib);
    return Files.writeString(
        folder.resolve("state.xml"),
        cib.toString()
            .replaceFirst(
                "<cib ", "<cib execution-date=\"%d\" ".formatted(cluster.now().getEpochSecond())));
  }

  private void awaitQuiet() {
    for (int i = 0; i < MAX_CALLS; i++) {
      int count = simulation.agentCalls.size();
      if (!simulation.time.runUntil(
          () -> simulation.agentCalls.size() > count,
          QUIET_TIME.plus(shipped.file().handoverTime()))) {
        return;
      }
    }
    throw new AssertionError("the cluster does not settle: " + simulation.agentCalls);
  }

  private String onCluster(String command) {
    String output = cluster.run("ann", List.of(command.split(" ")));
    boolean fails = FAILING.getOrDefault(shipped, Set.of()).contains(command);
    assertThat(output).as("%s, `%s`", shipped, command).startsWith(fails ? "1\n" : "0\n");
    return output;
  }

  private String onFile(String command, Path file) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int exitCode = Drover.run(writer, writer, (command + " -f " + file).split(" "));
    assertThat(exitCode).as("%s, `%s` for %s: %s", shipped, command, file, output).isZero();
    return output.toString();
  }

  /** Returns the calls that an operator expects after reading a summary. */
  private List<String> callsIn(String summary) {
    return CHANGE
        .matcher(summary)
        .results()
        .filter(line -> !line.group(4).contains("blocked") && hasAgent(line.group(2)))
        .flatMap(line ->
            callsOf(line.group(1), line.group(2), List.of(line.group(3).strip().split(" ")))
                .stream())
        .sorted()
        .toList();
  }

  private List<String> callsOf(String kind, String resource, List<String> details) {
    List<String> nodes = details.stream().filter(shipped.file().nodeNames()::contains).toList();
    List<String> roles = details.stream().filter(word -> Role.parse(word).isPresent()).toList();
    String from = " " + resource + " " + nodes.get(0);
    String to = " " + resource + " " + nodes.get(nodes.size() - 1);
    boolean restarts = List.of("Move", "Restart", "Recover").contains(kind);
    List<String> calls = new ArrayList<>();
    if (roles.indexOf("Promoted") == 0) {
      calls.add("demote" + from);
    }
    if (restarts || kind.equals("Stop")) {
      calls.add("stop" + from);
    }
    if (restarts || kind.equals("Start") || roles.indexOf("Stopped") == 0) {
      calls.add("start" + to);
    }
    if (!kind.equals("Stop")
        && !roles.isEmpty()
        && roles.get(roles.size() - 1).equals("Promoted")) {
      calls.add("promote" + to);
    }
    return calls;
  }
}
