package dev.drover.cli.console;

import dev.drover.cli.console.Console.CommandRunner;
import dev.drover.cli.console.OperationPreviews.Effect;
import dev.drover.cli.simulation.LiveSimulation;
import dev.drover.controller.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.report.transition.ChangeReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Simulates and runs operations with the same commands that the page shows.
 *
 * @param siteArguments what commands need to find the cluster
 */
record OperationCommands(
    CommandRunner runner,
    List<String> siteArguments,
    ClusterConnection connection,
    LiveSimulation simulation)
    implements OperationPreviews.Cluster {
  /** Returns the command for a shell. */
  String describe(Operation operation) {
    return arguments(operation).stream()
        .map(ShellCommand::quote)
        .collect(Collectors.joining(" ", "drover ", ""));
  }

  @Override
  public Effect simulate(Operation operation) throws IOException, InputException {
    String index = connection.query(new ShowConfigurationIndex());
    return new Effect(
        index,
        operation.kind() == Operation.Kind.CLEANUP
            ? simulateCleanup(operation.subject())
            : execute(arguments(operation, "--simulate", "--output-as=json")));
  }

  /** The command has no {@code --simulate}, because its effect depends on what probes find. */
  private String simulateCleanup(String resource) throws IOException, InputException {
    List<String> effect =
        ChangeReport.withWarnings(simulation.decideAfterCleanup(resource))
            .lines()
            .map(String::strip)
            .toList();
    return JsonObjectWriter.toJsonLine(
        json -> {
          json.writeTextList("effect", effect);
          json.writeTextList(
              "notes",
              List.of(
                  "The cluster forgets the failures, and probes the resource again. This preview assumes that it is stopped where it has failed, and unchanged elsewhere."));
        });
  }

  @Override
  public String run(Operation operation) throws IOException {
    return execute(arguments(operation));
  }

  private List<String> arguments(Operation operation, String... options) {
    List<String> arguments = new ArrayList<>(operation.arguments());
    arguments.addAll(List.of(options));
    arguments.addAll(siteArguments);
    return arguments;
  }

  private String execute(List<String> arguments) throws IOException {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    if (runner.run(new PrintWriter(out), new PrintWriter(err), arguments.toArray(String[]::new))
        != 0) {
      throw new IOException(err.toString().strip());
    }
    return out.toString();
  }
}
