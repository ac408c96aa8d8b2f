package dev.drover.cli.simulation;

import dev.drover.change.ObservationCollector;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.SiteOption;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.loading.DefaultScheduler;
import dev.drover.loading.LocalAgents;
import dev.drover.loading.SimulationInput;
import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.FenceAgentKind;
import dev.drover.model.fact.Voters;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationRecord;
import dev.drover.recording.RecordingMask;
import dev.drover.rules.migration.RuleMigration;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import dev.drover.scheduler.IdlePeriodScheduler;
import dev.drover.scheduler.Scheduler;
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
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@code drover explore}.
 *
 * @param planner is thread-safe
 * @param origin where the scenarios of violations find the cluster
 */
record ExploredCluster(
    TransitionPlanner planner, StartingPoint start, ScenarioWriter writer, Origin origin) {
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
   * @param rules text by path; empty unless the cluster's own rules decide
   */
  record Unsaved(ClusterState state, Map<String, String> rules) implements Origin {}

  /** Reads a cluster file, a CIB or a scenario. */
  static ExploredCluster readFile(Path file, @Nullable Path rulesFolder, PrintWriter err)
      throws IOException, InputException {
    if (Files.isDirectory(file) || FeatureReader.isFeature(file)) {
      throw new InputException(
          file.toString(),
          new Prose(Files.isDirectory(file) ? "a directory" : "a feature"),
          "a cluster file, a CIB or a scenario file");
    }
    Supplier<Scheduler> scheduler = SchedulerLoader.loadInBackground(rulesFolder, err);
    SimulationInput input = SimulationInput.read(file);
    input.warnings().forEach(warning -> Diagnostics.warning(err, warning.toString()));
    TransitionPlanner planner = planner(scheduler.get());
    if (input instanceof SimulationInput.ScenarioInput scenario) {
      Origin origin =
          ScenarioReader.findClusterFile(scenario.text(), file)
              .<Origin>map(InFile::new)
              .orElseGet(Inline::new);
      YamlNode root = YamlTreeReader.parse(scenario.text(), new ProblemCollector(file.toString()));
      return new ExploredCluster(
          planner,
          StartingPoint.of(scenario.scenario()),
          ScenarioWriter.forScenario((YamlNode.Mapping) root),
          origin);
    }
    ClusterState state = input.cluster();
    if (Files.isRegularFile(file) && !file.startsWith("/dev")) {
      return of(
          SimulationInput.baseName(file), state, recordedTime(state), planner, new InFile(file));
    }
    ClusterState masked = RecordingMask.apply(state, recordedTime(state), Secrets.WITHOUT_METADATA);
    return of("cluster", masked, recordedTime(state), planner, new Unsaved(masked, Map.of()));
  }

  /** Reads the state of the running cluster, and its rules unless others are given. */
  static ExploredCluster readLive(SiteOption site, @Nullable Path rulesFolder, PrintWriter err)
      throws IOException, InputException {
    RunningCluster running = RunningCluster.read(site);
    ClusterState state = running.state();
    SiteConfiguration operator = running.site();
    TransitionPlanner planner =
        rulesFolder != null
            ? planner(SchedulerLoader.loadInBackground(rulesFolder, err).get())
            : plannerOfCluster(running.rules(), operator.timeouts().restart(), err);
    StoredRules stored = RuleMigration.migrate(new StoredRules(running.rules())).rules();
    // The clock of this machine may be behind those of the members.
    Instant now =
        Collections.max(
            List.of(Instant.now().truncatedTo(ChronoUnit.SECONDS), recordedTime(state)));
    return of(
            operator.cluster(),
            state,
            now,
            planner,
            new Unsaved(state, rulesFolder == null ? stored.withoutStamp().toFiles() : Map.of()))
        .withVotersOf(operator)
        .withAttributesOf(stored.ruleFiles());
  }

  private ExploredCluster withVotersOf(SiteConfiguration site) {
    Voters voters = ObservationCollector.votersOf(site);
    return new ExploredCluster(
        planner, start.withVoters(voters), writer.withWitnesses(voters.witnesses()), origin);
  }

  private static ExploredCluster of(
      String name, ClusterState state, Instant time, TransitionPlanner planner, Origin origin)
      throws InputException {
    if (state.configuration().nodes().stream().noneMatch(node -> node.kind() == NodeKind.MEMBER)) {
      throw new InputException(name, new Prose("no member"), "a configuration with nodes");
    }
    StartingPoint start = StartingPoint.of(name, state, time, planner);
    return new ExploredCluster(
        planner,
        start,
        ScenarioWriter.forCluster(start.scenario(), StartingPoint.hasStatus(state)),
        origin);
  }

  ExploredCluster withAttributesOf(RuleFolder rules) {
    return new ExploredCluster(planner, start.withAttributesOf(rules), writer, origin);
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
    return new ExploredCluster(planner, start.withGaps(gaps), writer, origin);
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
    return new ExploredCluster(planner, start.withFencingRequests(), writer, origin);
  }

  ExploredCluster withInvariants(InvariantsFile file) {
    return new ExploredCluster(
        planner,
        start.withInvariants(file.invariants()),
        writer.withInvariants(file.written()),
        origin);
  }

  private static TransitionPlanner planner(Scheduler scheduler) {
    ThreadLocal<IdlePeriodScheduler> schedulers =
        ThreadLocal.withInitial(() -> new IdlePeriodScheduler(scheduler));
    return (state, now) -> {
      IdlePeriodScheduler periods = schedulers.get();
      return scheduler.hasOwnRules()
          ? DecisionTimeLimit.decideOffline(() -> periods.decideWithAgentCalls(state, now))
          : periods.decideWithAgentCalls(state, now);
    };
  }

  private static TransitionPlanner plannerOfCluster(
      Map<String, String> rules, Duration restartTimeout, PrintWriter err) {
    if (rules.isEmpty()) {
      return planner(SchedulerLoader.createWithBuiltInRules(restartTimeout));
    }
    return new PlannerLoader(
            DefaultScheduler.installationFolder().resolve("rules"),
            new SchedulerLoader.TransitionPlannerLoader(restartTimeout),
            new DaemonLogger(err))
        .loadAccepted(rules);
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
