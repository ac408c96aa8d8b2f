package dev.drover.cli.agents;

import dev.drover.cli.agents.AgentSource.NamedMetadata;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutputOption;
import dev.drover.format.InputException;
import dev.drover.model.AgentId;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements the commands that show which agents exist: {@code standards}, {@code providers},
 * {@code agents} and {@code describe} of {@code drover resource}, and {@code drover stonith}.
 */
public final class ResourceAgentCommands {
  private static final String FENCING = "stonith:";

  private ResourceAgentCommands() {}

  /** A command about the agents of a cluster, or of this machine. */
  abstract static class AgentCommand implements Callable<Integer> {
    @Mixin private AgentSource source = new AgentSource();
    @Spec private CommandSpec spec;

    int print(Iterable<String> lines) {
      PrintWriter out = spec.commandLine().getOut();
      lines.forEach(out::println);
      return ExitCode.OK.number();
    }

    List<AgentId> resourceAgents() throws IOException, InputException {
      return source.findAgents().keySet().stream()
          .filter(agent -> !agent.startsWith(FENCING))
          .map(AgentId::parse)
          .toList();
    }

    /** Returns the agents whose names begin with a prefix, with the nodes if not all have them. */
    List<String> list(String prefix) throws IOException, InputException {
      Map<String, List<String>> agents = source.findAgents();
      return agents.entrySet().stream()
          .filter(agent -> agent.getKey().startsWith(prefix))
          .map(agent ->
              agent.getValue().isEmpty()
                  ? agent.getKey()
                  : agent.getKey() + " (only on " + String.join(", ", agent.getValue()) + ")")
          .toList();
    }

    int describe(String agent, OutputOption output) throws IOException, InputException {
      NamedMetadata metadata = source.findMetadata(agent);
      PrintWriter out = spec.commandLine().getOut();
      out.print(
          output.isJson()
              ? AgentDescriptionReport.json(metadata)
              : AgentDescriptionReport.text(metadata));
      return ExitCode.OK.number();
    }
  }

  /** Implements {@code drover resource standards}. */
  @Command(
      name = "standards",
      description = "List the standards of the installed agents.",
      footer = "  drover resource standards")
  public static final class StandardsCommand extends AgentCommand {

    @Override
    public Integer call() throws IOException, InputException {
      return print(
          resourceAgents().stream()
              .map(AgentId::standard)
              .collect(Collectors.toCollection(TreeSet::new)));
    }
  }

  /** Implements {@code drover resource providers}. */
  @Command(
      name = "providers",
      description = "List the providers of the installed OCF agents.",
      footer = "  drover resource providers")
  public static final class ProvidersCommand extends AgentCommand {

    @Override
    public Integer call() throws IOException, InputException {
      return print(
          resourceAgents().stream()
              .map(AgentId::provider)
              .filter(Objects::nonNull)
              .collect(Collectors.toCollection(TreeSet::new)));
    }
  }

  /** Implements {@code drover resource agents}. */
  @Command(
      name = "agents",
      description = "List the installed resource agents.",
      footer = "  drover resource agents ocf:heartbeat")
  public static final class AgentsCommand extends AgentCommand {

    @Parameters(
        arity = "0..1",
        paramLabel = "STANDARD[:PROVIDER]",
        description = "List only this standard or provider, such as `ocf:heartbeat`.")
    private @Nullable String filter;

    @Override
    public Integer call() throws IOException, InputException {
      List<String> agents = list(filter == null ? "" : filter + ":");
      return print(agents.stream().filter(agent -> !agent.startsWith(FENCING)).toList());
    }
  }

  /** Implements {@code drover resource describe}. */
  @Command(
      name = "describe",
      description = "Describe a resource agent and its parameters.",
      footer = "  drover resource describe IPaddr2")
  public static final class DescribeCommand extends AgentCommand {

    @Parameters(
        paramLabel = "AGENT",
        description = "The agent, such as `ocf:heartbeat:IPaddr2` or `IPaddr2`.")
    private String agent = "";

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() throws IOException, InputException {
      return describe(agent, output);
    }
  }

  /** Implements {@code drover stonith list}. */
  @Command(
      name = "list",
      description = "List the installed fence agents.",
      footer = "  drover stonith list")
  public static final class StonithListCommand extends AgentCommand {

    @Override
    public Integer call() throws IOException, InputException {
      return print(list(FENCING));
    }
  }

  /** Implements {@code drover stonith describe}. */
  @Command(
      name = "describe",
      description = "Describe a fence agent and its parameters.",
      footer = "  drover stonith describe fence_ipmilan")
  public static final class StonithDescribeCommand extends AgentCommand {

    @Parameters(paramLabel = "AGENT", description = "The agent, such as `fence_ipmilan`.")
    private String agent = "";

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() throws IOException, InputException {
      return describe(agent.startsWith(FENCING) ? agent : FENCING + agent, output);
    }
  }
}
