package dev.drover.cli;

import dev.drover.change.ShownConfiguration;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.simulation.WhyCommand;
import dev.drover.format.InputException;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements the hidden command {@code complete-names}. The completion of a shell calls it for the
 * names that only the running cluster knows.
 */
@Command(
    name = "complete-names",
    hidden = true,
    description =
        "Print the nodes or resources that may follow the given words. Used by shell completion.")
final class CompletionNamesCommand implements Callable<Integer> {
  /** The labels of values that are names of resources or nodes. */
  private static final Set<String> LABELS = Set.of("RESOURCE", "NODE", WhyCommand.SUBJECT_LABEL);

  @Mixin private SiteOption site = new SiteOption();

  @Parameters(paramLabel = "WORD", description = "The words after `drover`.")
  private List<String> words = List.of();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    String label = nextLabel(spec.root(), words);
    if (label != null && LABELS.contains(label)) {
      CommandResponse response = site.createSender().send(new ShowConfiguration());
      if (response.exitCode() != ExitCode.OK.number()) {
        return response.exitCode();
      }
      Configuration configuration = new ShownConfiguration(0, response.text()).configuration();
      names(configuration, label).forEach(spec.commandLine().getOut()::println);
    }
    return ExitCode.OK.number();
  }

  private static Stream<String> names(Configuration configuration, String label) {
    Stream<String> resources =
        label.contains("RESOURCE")
            ? configuration.allResources().map(ResourceConfig::id)
            : Stream.empty();
    Stream<String> nodes =
        label.contains("NODE")
            ? configuration.nodes().stream().map(NodeConfig::name)
            : Stream.empty();
    return Stream.concat(resources, nodes);
  }

  /** Returns the label of the value that comes after these words; null if none is expected. */
  static @Nullable String nextLabel(CommandSpec root, List<String> words) {
    CommandSpec command = root;
    int positionalCount = 0;
    for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      OptionSpec option = command.optionsMap().get(word);
      CommandLine subcommand = command.subcommands().get(word);
      if (option != null && option.arity().min() > 0) {
        if (!rest.hasNext()) {
          return option.paramLabel();
        }
        rest.next();
      } else if (subcommand != null && positionalCount == 0) {
        command = subcommand.getCommandSpec();
      } else if (!word.startsWith("-")) {
        positionalCount++;
      }
    }
    int next = positionalCount;
    return command.positionalParameters().stream()
        .filter(parameter -> parameter.index().contains(next))
        .findFirst()
        .map(PositionalParamSpec::paramLabel)
        .orElse(null);
  }
}
