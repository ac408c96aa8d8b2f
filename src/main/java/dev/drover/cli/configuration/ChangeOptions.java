package dev.drover.cli.configuration;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.LocalAgents;
import dev.drover.cli.configuration.ConfigurationChange.Mode;
import dev.drover.cli.configuration.ConfigurationChange.Result;
import dev.drover.cli.configuration.edit.AgentAdvice;
import dev.drover.cli.configuration.edit.ConfigurationEdit;
import dev.drover.cli.configuration.edit.InvalidWordsException;
import dev.drover.controller.protocol.LocationRequest;
import dev.drover.controller.protocol.OperatorRequest.SetTicket;
import dev.drover.format.InputException;
import dev.drover.model.AgentId;
import dev.drover.model.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of every command that changes the configuration of a cluster or file. */
public final class ChangeOptions {
  @Mixin private SourceOptions source = new SourceOptions();

  @Option(names = "--simulate", description = "Only show what the cluster would do.")
  private boolean isSimulation;

  @Option(
      names = "--safe",
      description = "Reject the change if any other resource would stop or move.")
  private boolean isSafe;

  @Mixin private WaitOption wait = new WaitOption();

  @Option(
      names = "--force",
      description = "Accept agents that are not installed, and unknown parameters.")
  private boolean isForced;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /**
   * Applies an edit to the selected file or cluster, and prints the result.
   *
   * @return the exit code
   */
  int apply(ConfigurationEdit edit) throws IOException, InputException {
    Duration timeout = wait.timeout(spec);
    Path file = source.file();
    try {
      if (file != null) {
        if (timeout != null) {
          throw usageError("`--wait` needs a running cluster, and cannot be used with `--file`");
        }
        FileStore store =
            new FileStore(
                file, isForced ? null : new LocalParameterCheck(LocalAgents.inUsualFolders()));
        return printer().print(new ConfigurationChange(store, mode(false)).run(edit));
      }
      try (ClusterStore store = source.openCluster(isForced)) {
        Result result = new ConfigurationChange(store, mode(true)).run(edit);
        return result.exitCode() != 0 || isSimulation || timeout == null
            ? printer().print(result)
            : printer().waitAndPrint(new ClusterWait(store), result, timeout);
      }
    } catch (InvalidWordsException invalid) {
      throw usageError(String.valueOf(invalid.getMessage()));
    }
  }

  /**
   * Moves or bans a resource in the selected file or cluster, or clears that.
   *
   * @return the exit code
   */
  int relocate(LocationRequest request) throws IOException, InputException {
    LocationChange change = new LocationChange(request);
    if (!isForCluster()) {
      return apply(change.toEdit(source.read().readState()));
    }
    Duration timeout = wait.timeout(spec);
    try (ClusterStore store = source.openCluster(true)) {
      if (isSimulation || timeout == null) {
        return printer().print(change.send(store, mode(false)));
      }
      ClusterWait clusterWait = new ClusterWait(store);
      Set<String> subjects = change.subjects(store.read());
      Map<String, Role> before = clusterWait.outcome(subjects).roles();
      return printer()
          .waitAndPrint(
              clusterWait,
              change.send(store, mode(false)),
              timeout,
              outcome -> change.isAchieved(before, outcome.roles()));
    }
  }

  /** Returns what an agent advises for a new resource in the selected file or cluster. */
  AgentAdvice readAdvice(AgentId agent) throws IOException, InputException {
    return new AgentAdviceReader(source).read(agent);
  }

  private Mode mode(boolean showsEffect) {
    return new Mode(isSimulation, isSafe, showsEffect);
  }

  private ResultPrinter printer() {
    return new ResultPrinter(
        spec.commandLine().getOut(), spec.commandLine().getErr(), source.isJson());
  }

  /** Returns whether the change is for a running cluster, and not for a file. */
  boolean isForCluster() {
    return source.file() == null;
  }

  /**
   * Changes a ticket of the running cluster, which is not part of the configuration.
   *
   * @return the exit code
   */
  int setTicket(String ticket, String state) throws IOException, InputException {
    if (isSimulation || isSafe) {
      throw usageError("this command supports `--simulate` and `--safe` only with `--file`");
    }
    try (ClusterStore store = source.openCluster(false)) {
      String response = store.send(new SetTicket(ticket, state));
      spec.commandLine().getOut().println(response);
      return ExitCode.OK.number();
    }
  }

  /**
   * Prints a part of the selected configuration, for a command that changes nothing without words.
   *
   * @param sections the keys of the cluster file that JSON output contains
   * @return the exit code
   */
  int print(List<String> sections, ListOptions.Listing listing) throws IOException, InputException {
    return ListOptions.print(source, spec.commandLine(), sections, listing);
  }

  /**
   * Stops a resource of the running cluster, waits until it is stopped, and starts it again.
   *
   * @return the exit code
   */
  int restart(String resource) throws IOException, InputException {
    if (source.file() != null) {
      throw usageError("`restart` needs a running cluster, and cannot be used with `--file`");
    }
    Duration timeout = wait.timeout(spec);
    try (ClusterStore store = source.openCluster(isForced)) {
      return new ResourceRestart(resource)
          .run(store, mode(true), timeout == null ? WaitOption.DEFAULT : timeout, printer());
    }
  }

  private ParameterException usageError(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
