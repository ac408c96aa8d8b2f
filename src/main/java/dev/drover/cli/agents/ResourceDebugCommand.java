package dev.drover.cli.agents;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.format.InputException;
import dev.drover.loading.LocalAgents;
import dev.drover.loading.SimulationInput;
import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.facts.NodeTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover resource debug}, which runs a resource agent once on this machine. */
@Command(
    name = "debug",
    description = {
      "Run the agent of a resource once on this machine, with the parameters from a cluster file, and print its result.",
      "The cluster is not informed."
    },
    footer = "  drover resource debug monitor db cluster.yaml")
public final class ResourceDebugCommand implements Callable<Integer> {
  /** The tasks that do not change the service. */
  private static final List<String> READ_ONLY_TASKS =
      Task.texts(Task.MONITOR, Task.VALIDATE_ALL, Task.META_DATA);

  /**
   * The exit codes of a monitor that finds a running service: started or unpromoted, and promoted.
   */
  private static final Set<Integer> RUNNING_CODES = Set.of(0, 8);

  @Parameters(
      index = "0",
      paramLabel = "TASK",
      description = "The action of the agent: monitor, validate-all, meta-data, start, stop, …")
  private String task = "";

  @Parameters(index = "1", paramLabel = "RESOURCE", description = "The name of the primitive.")
  private String resource = "";

  @Parameters(
      index = "2",
      paramLabel = "FILE",
      description = "A cluster file, a scenario or a CIB that configures the resource.")
  private Path file = Path.of("");

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Use the parameters that apply to this node.")
  private @Nullable String node;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "20s",
      description = "The timeout of the action (default: ${DEFAULT-VALUE}).")
  private String timeout = "";

  @Option(
      names = "--force",
      description =
          "Allow actions that change the service. If the cluster runs it on another node, it may become active twice.")
  private boolean force;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    if (!force && !READ_ONLY_TASKS.contains(task)) {
      throw new UsageException(
          "found `%s`, expected one of %s: other actions change the service without the cluster's knowledge%nhint: use `--force` to run it anyway"
              .formatted(task, String.join(", ", READ_ONLY_TASKS)));
    }
    long limit =
        DurationParser.parseMillis(CompoundDuration.simplify(timeout))
            .orElseThrow(() -> UsageException.unknownWord(timeout, "a duration", List.of("20s")));
    if (limit == 0) {
      throw UsageException.unknownWord(timeout, "a duration above 0", List.of("20s"));
    }
    AgentResult result =
        LocalAgents.inUsualFolders()
            .run(createAgentCall(SimulationInput.read(file).cluster(), Duration.ofMillis(limit)));
    printResult(result);
    boolean isRunning =
        result.operationResult().status() == OperationResult.DONE
            && RUNNING_CODES.contains(
                OcfExitCode.withoutDegraded(
                    TaskName.of(task), result.operationResult().exitCode()));
    return ExitCode.ofCheck(isRunning);
  }

  AgentCall createAgentCall(ClusterState cluster, Duration limit) {
    List<ResourceConfig> primitives =
        cluster.configuration().allResources().filter(config -> config.agent() != null).toList();
    ResourceConfig selected =
        primitives.stream()
            .filter(config -> config.id().equals(resource))
            .findFirst()
            .orElseThrow(() ->
                UsageException.unknownWord(
                    resource,
                    "a primitive of " + file,
                    primitives.stream().map(ResourceConfig::id).toList()));
    ConditionContext context =
        ConditionContext.atTime(Instant.now())
            .onNode(nodeAttributes(cluster))
            .withAgent(selected.agent());
    return new AgentCall(
        Objects.requireNonNull(selected.agent()),
        resource,
        TaskName.of(task),
        Duration.ZERO,
        limit,
        SettingResolver.resolve(selected.parameters(), context),
        SettingResolver.resolve(selected.meta(), context));
  }

  private Map<String, String> nodeAttributes(ClusterState cluster) {
    String name = node;
    if (name == null) {
      return Map.of();
    }
    List<NodeConfig> nodes = cluster.configuration().nodes();
    NodeConfig selected =
        nodes.stream()
            .filter(config -> config.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                UsageException.unknownWord(
                    name, "a node of " + file, nodes.stream().map(NodeConfig::name).toList()));
    Instant now = Instant.now();
    String clusterName =
        SettingResolver.resolve(cluster.configuration().options(), ConditionContext.atTime(now))
            .get(Configuration.CLUSTER_NAME);
    return new NodeTable.NodeAttributeResolver(now, clusterName, cluster.status().leader())
        .resolve(
            selected.id(),
            name,
            selected.kind(),
            selected,
            cluster.status().findNode(name).orElse(null));
  }

  private void printResult(AgentResult result) {
    PrintWriter out = spec.commandLine().getOut();
    OperationResult outcome = result.operationResult();
    String ending =
        outcome.status() == OperationResult.TIMEOUT
            ? "timed out after " + timeout
            : "exited with "
                + outcome.exitCode()
                + " ("
                + OcfExitCode.describe(outcome.exitCode())
                + ")";
    out.printf("%s of %s %s in %d ms%n", task, resource, ending, result.duration().toMillis());
    if (!outcome.reason().isEmpty()) {
      out.println("  reason: " + outcome.reason());
    }
    if (!result.output().isBlank()) {
      out.println(result.output().stripTrailing());
    }
    out.flush();
  }
}
