package dev.drover.cli.simulation;

import dev.drover.change.ObservationCollector;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.SiteOption;
import dev.drover.controller.TransitionPlanner;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.loading.LocalAgents;
import dev.drover.loading.SimulationInput;
import dev.drover.model.AgentId;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.FenceAgentKind;
import dev.drover.model.fact.Voters;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationRecord;
import dev.drover.recording.RecordingMask;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.StoredRules;
import dev.drover.simulator.exploration.ComparedSide;
import dev.drover.simulator.exploration.ScenarioWriter;
import dev.drover.simulator.exploration.StartingPoint;
import dev.drover.simulator.fencing.MisjudgedDevices;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.reader.InvariantsFile;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * The input of {@code drover explore}.
 *
 * @param planner decides by the rules, and is thread-safe
 * @param origin where the scenarios of violations find the cluster
 */
record ExploredCluster(
    ExploredRules rules,
    TransitionPlanner planner,
    StartingPoint start,
    ScenarioWriter writer,
    Origin origin) {
  /** Where a cluster is described. */
  sealed interface Origin {}

  /** A file that scenarios can name. */
  record InFile(Path file) implements Origin {}

  /** The explored scenario contains the cluster. */
  record Inline() implements Origin {}

  /**
   * A running cluster or a pipe, which must be saved for scenarios.
   *
   * @param state has no secrets
   */
  record Unsaved(ClusterState state) implements Origin {}

  /**
   * Reads a cluster file, a CIB or a scenario.
   *
   * @param loadingRules is asked after the file was read
   */
  static ExploredCluster readFile(Path file, Supplier<ExploredRules> loadingRules, PrintWriter err)
      throws IOException, InputException {
    SimulationInput input = readInput(file, err);
    ExploredRules rules = loadingRules.get();
    if (input instanceof SimulationInput.ScenarioInput scenario) {
      Origin origin =
          ScenarioReader.findClusterFile(scenario.text(), file)
              .<Origin>map(InFile::new)
              .orElseGet(Inline::new);
      YamlNode root = YamlTreeReader.parse(scenario.text(), new ProblemCollector(file.toString()));
      return new ExploredCluster(
          rules,
          rules.planner(),
          StartingPoint.of(scenario.scenario()),
          ScenarioWriter.forScenario((YamlNode.Mapping) root),
          origin);
    }
    ClusterState state = input.cluster();
    if (Files.isRegularFile(file) && !file.startsWith("/dev")) {
      return of(
          SimulationInput.baseName(file), state, recordedTime(state), rules, new InFile(file));
    }
    ClusterState masked = RecordingMask.apply(state, recordedTime(state), Secrets.WITHOUT_METADATA);
    return of("cluster", masked, recordedTime(state), rules, new Unsaved(masked));
  }

  static SimulationInput readInput(Path file, PrintWriter err) throws IOException, InputException {
    if (Files.isDirectory(file) || FeatureReader.isFeature(file)) {
      throw new InputException(
          file.toString(),
          new Prose(Files.isDirectory(file) ? "a directory" : "a feature"),
          "a cluster file, a CIB or a scenario file");
    }
    SimulationInput input = SimulationInput.read(file);
    input.warnings().forEach(warning -> Diagnostics.warning(err, warning.toString()));
    return input;
  }

  /** Reads the state and the rules of the running cluster. */
  static ExploredCluster readLive(SiteOption site, PrintWriter err)
      throws IOException, InputException {
    RunningCluster running = RunningCluster.read(site);
    return of(running, loadRulesOf(running, err)).withAttributesOfRules();
  }

  static ExploredRules loadRulesOf(RunningCluster running, PrintWriter err) {
    return ExploredRules.loadStored(rulesOf(running), err);
  }

  /** Returns the rules that a cluster uses, in the names of this release. */
  static StoredRules rulesOf(RunningCluster running) {
    return RuleMigration.migrate(new StoredRules(running.rules())).rules();
  }

  /** Begins with the present state of a running cluster. */
  static ExploredCluster of(RunningCluster running, ExploredRules rules) throws InputException {
    // The clock of this machine may be behind those of the members.
    Instant now =
        Collections.max(
            List.of(Instant.now().truncatedTo(ChronoUnit.SECONDS), recordedTime(running.state())));
    return of(running, rules, now);
  }

  static ExploredCluster of(RunningCluster running, ExploredRules rules, Instant now)
      throws InputException {
    SiteConfiguration site = running.site();
    ExploredCluster cluster =
        of(
            site.cluster(),
            running.state(),
            now,
            rules.withRestartTimeout(site.timeouts().restart()),
            new Unsaved(running.state()));
    Voters voters = ObservationCollector.votersOf(site);
    return cluster.with(
        cluster.start.withVoters(voters), cluster.writer.withWitnesses(voters.witnesses()));
  }

  private static ExploredCluster of(
      String name, ClusterState state, Instant time, ExploredRules rules, Origin origin)
      throws InputException {
    if (state.configuration().memberNodes().isEmpty()) {
      throw new InputException(name, new Prose("no member"), "a configuration with nodes");
    }
    TransitionPlanner planner = rules.planner();
    StartingPoint start = StartingPoint.of(name, state, time, planner);
    return new ExploredCluster(
        rules,
        planner,
        start,
        ScenarioWriter.forCluster(start.scenario(), StartingPoint.hasStatus(state)),
        origin);
  }

  private ExploredCluster with(StartingPoint newStart, ScenarioWriter newWriter) {
    return new ExploredCluster(rules, planner, newStart, newWriter, origin);
  }

  /** Returns the same start under other rules. */
  ExploredCluster withRules(ExploredRules other) {
    ExploredRules adapted = other.withRestartTimeout(rules.restartTimeout());
    return new ExploredCluster(adapted, adapted.planner(), start, writer, origin);
  }

  /** Varies the attributes that the user's rules read. */
  ExploredCluster withAttributesOfRules() {
    return with(start.withAttributesOf(rules.ownFiles()), writer);
  }

  ComparedSide toSide() {
    return new ComparedSide(start, rules);
  }

  /**
   * Notes the devices of a pair that leave the power on, by the metadata of this machine's agents.
   */
  ExploredCluster withDevicesJudgedBy(LocalAgents agents) {
    if (start.scenario().quorumRule() != QuorumRule.PAIR) {
      return this;
    }
    List<String> gaps =
        MisjudgedDevices.describe(
                start.scenario().cluster().configuration(), agent -> leavesPower(agent, agents))
            .stream()
            .map(problem -> "%s; %s.".formatted(problem, MisjudgedDevices.HINT))
            .toList();
    return with(start.withGaps(gaps), writer);
  }

  private static boolean leavesPower(AgentId agent, LocalAgents agents) {
    try {
      return agents.isInstalled(agent)
          && !new FenceAgentMetadata(agents.readMetadata(agent)).cutsPower(FenceAgentKind.UNKNOWN);
    } catch (InvalidMetadataException unknown) {
      return false;
    }
  }

  ExploredCluster withFencingRequests() {
    return with(start.withFencingRequests(), writer);
  }

  ExploredCluster withInvariants(InvariantsFile file) {
    return with(start.withInvariants(file.invariants()), writer.withInvariants(file.written()));
  }

  /**
   * Returns the time of a status or of its last operation, so that its failures have not expired.
   */
  private static Instant recordedTime(ClusterState state) {
    Long recorded = state.status().executionDate();
    return recorded != null
        ? Instant.ofEpochSecond(recorded)
        : state.status().nodes().stream()
            .flatMap(node -> node.history().stream())
            .flatMap(history -> history.operations().stream())
            .map(OperationRecord::lastChange)
            .filter(seconds -> seconds > 0)
            .max(Comparator.naturalOrder())
            .map(Instant::ofEpochSecond)
            .orElse(ScenarioReader.DEFAULT_START_TIME);
  }
}
