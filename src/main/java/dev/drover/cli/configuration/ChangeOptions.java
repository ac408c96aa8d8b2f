package dev.drover.cli.configuration;

import dev.drover.change.AgentCatalogue;
import dev.drover.change.ClusterStore;
import dev.drover.change.ClusterWait;
import dev.drover.change.CommandGuard;
import dev.drover.change.ConfigurationChange;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.FileStore;
import dev.drover.change.LocalParameterCheck;
import dev.drover.change.LocationChange;
import dev.drover.change.NodeMode;
import dev.drover.change.NodeModeChange;
import dev.drover.change.OutageLimit;
import dev.drover.change.RollingRestart;
import dev.drover.change.TicketChange;
import dev.drover.change.edit.ConfigurationEdit;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutageGuard;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.loading.DefaultScheduler;
import dev.drover.loading.LocalAgents;
import dev.drover.model.Role;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.OperatorRequest.PredictOutages;
import dev.drover.protocol.OperatorRequest.SetTicket;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of every command that changes the configuration of a cluster or file. */
public final class ChangeOptions {
  @Mixin private SourceOptions source = new SourceOptions();

  @Option(
      names = {"--dry-run", "--simulate"},
      description = "Only show what the cluster would do.")
  private boolean isSimulation;

  @Option(
      names = "--safe",
      description =
          "Reject the change if any other resource would stop or move, or if a move or ban would leave its resource down.")
  private boolean isSafe;

  @Mixin private OutageOptions outages = new OutageOptions();

  @Mixin private WaitOption wait = new WaitOption();

  @Option(
      names = "--force",
      description =
          "Accept new dangers, failing or late checks, agents that are not installed, unknown parameters and options, and duplicate constraints.")
  private boolean isForced;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  private final AgentCatalogue agents;
  private OutageLimit impliedLimit = OutageLimit.NONE;
  private boolean isWholeFile;
  private boolean isEnabling;

  public ChangeOptions() {
    this(LocalAgents.inUsualFolders());
  }

  /** Creates options that check changes of files with the given agents. */
  public ChangeOptions(AgentCatalogue agents) {
    this.agents = agents;
  }

  /** Prints a remark on a change, apart from the output that programs read. */
  void printNote(String text) {
    PrintWriter err = spec.commandLine().getErr();
    err.println("note: " + text);
    err.flush();
  }

  /** Carries out a change in a store. */
  @FunctionalInterface
  interface Action {
    Result run(ConfigurationChange change) throws IOException, InputException;
  }

  /**
   * Applies an edit to the selected file or cluster, and prints the result.
   *
   * @return the exit code
   */
  int apply(ConfigurationEdit edit) throws IOException, InputException {
    return run(change ->
        change.run(document -> {
          document.setForced(isForced);
          edit.apply(document);
        }));
  }

  /**
   * Applies an edit that enables resources. A wait fails if another stop keeps one disabled.
   *
   * @return the exit code
   */
  int enable(ConfigurationEdit edit) throws IOException, InputException {
    isEnabling = true;
    return apply(edit);
  }

  /**
   * Replaces the whole selected file or configuration, and prints the result.
   *
   * @return the exit code
   */
  int replace(ConfigurationChange.Replacement replacement) throws IOException, InputException {
    isWholeFile = true;
    return run(change -> change.replace(replacement));
  }

  /**
   * Changes the selected file or cluster, and prints the result.
   *
   * @return the exit code
   */
  int run(Action action) throws IOException, InputException {
    Duration timeout = wait.timeout();
    Path file = source.file();
    try {
      if (file != null) {
        if (timeout != null) {
          throw new UsageException(
              "`--wait` needs a running cluster, and cannot be used with `--file`");
        }
        FileStore store =
            new FileStore(
                file, DefaultScheduler::create, isForced ? null : new LocalParameterCheck(agents));
        return printer().print(action.run(new ConfigurationChange(store, mode(false))));
      }
      try (ClusterStore store = source.openCluster(isForced)) {
        return report(store, action.run(new ConfigurationChange(store, mode(true))), timeout);
      }
    } catch (InputException invalid) {
      printer().printRejection(String.valueOf(invalid.getMessage()));
      throw invalid;
    }
  }

  /**
   * Turns a mode of nodes on or off in the selected file or cluster.
   *
   * @param nodes empty for all nodes, or else for this machine
   * @return the exit code
   */
  int setMode(NodeMode nodeMode, boolean isOn, List<String> nodes, boolean isForAll)
      throws IOException, InputException {
    if (isForAll && !nodes.isEmpty()) {
      throw new UsageException("`--all` cannot be used with node names");
    }
    List<String> selected = nodes;
    if (nodes.isEmpty() && !isForAll) {
      String own = source.ownNode();
      if (own == null) {
        throw new UsageException("expected the names of nodes, or `--all`");
      }
      selected = List.of(own);
    }
    NodeModeChange change = new NodeModeChange(nodeMode, isOn, selected);
    if (!isForCluster()) {
      return apply(change);
    }
    Duration timeout = wait.timeout();
    try (ClusterStore store = source.openCluster(true)) {
      // `--safe` rejects every stop of a standby anyway, so the guard only warns.
      Result result = change.send(store, mode(false), guard(store, false));
      return isSimulation || timeout == null
          ? printer().print(result)
          : printer()
              .waitAndPrint(
                  new ClusterWait(store),
                  result,
                  timeout,
                  ClusterWait.Outcome::isAsConfigured,
                  change::makes);
    }
  }

  /**
   * Moves or bans a resource in the selected file or cluster, or clears that.
   *
   * @return the exit code
   */
  int relocate(LocationRequest request) throws IOException, InputException {
    LocationChange change = new LocationChange(request);
    if (isSafe && request.score() != null) {
      impliedLimit = OutageLimit.OF_SAFE_MOVE;
    }
    if (!isForCluster()) {
      return apply(change.toEdit(source.read().readState(), DefaultScheduler::create));
    }
    Duration timeout = wait.timeout();
    try (ClusterStore store = source.openCluster(true)) {
      if (isSimulation || timeout == null) {
        return printer().print(change.send(store, mode(false), guard(store, isSafe)));
      }
      ClusterWait clusterWait = new ClusterWait(store);
      Set<String> subjects = change.subjects(store.read());
      Map<String, Role> before = clusterWait.outcome(subjects).roles();
      return printer()
          .waitAndPrint(
              clusterWait,
              change.send(store, mode(false), guard(store, isSafe)),
              timeout,
              printer()
                  .explaining(
                      outcome -> outcome.isCertain() && change.isAchieved(before, outcome.roles()),
                      "%s is not where the command wants it, or does not run properly%nhint: see `drover why %s`"
                          .formatted(request.resource(), ShellCommand.quote(request.resource()))),
              defeated -> change.makes(defeated) && defeated.concerns(subjects));
    }
  }

  /** Returns the agents of the selected cluster, or for a file those of this machine. */
  AgentAdviceReader agents() {
    return new AgentAdviceReader(source, agents);
  }

  private int report(ClusterStore store, Result result, @Nullable Duration timeout)
      throws IOException, InputException {
    ResultPrinter printer = printer();
    if (!isEnabling || isSimulation || timeout == null) {
      return printer.report(store, result, isSimulation ? null : timeout);
    }
    Predicate<ClusterWait.Outcome> areAllEnabled =
        printer.explaining(
            outcome -> !outcome.isAnyDisabled(),
            "another stop keeps a resource disabled\nhint: see `drover status`");
    return printer.waitAndPrint(
        new ClusterWait(store),
        result,
        timeout,
        areAllEnabled.and(ClusterWait.Outcome::isAsConfigured));
  }

  private CommandGuard guard(ClusterStore store, boolean rejects) {
    if (outages.limitOr(impliedLimit).isRequested()) {
      // The preview is judged instead, after this request has renewed the examinations.
      return command -> {
        store.request(new PredictOutages(command.encode()));
        return Optional.empty();
      };
    }
    OutageGuard guard = new OutageGuard(spec.commandLine().getErr(), rejects);
    return command -> guard.checkChange(command, store::request);
  }

  private Mode mode(boolean showsEffect) {
    return new Mode(
        isSimulation,
        isSafe,
        showsEffect || (source.isJson() && isForCluster()),
        isWholeFile ? outages.limitForFile() : outages.limitOr(impliedLimit));
  }

  private ResultPrinter printer() {
    return new ResultPrinter(
        spec.commandLine().getOut(), spec.commandLine().getErr(), source.isJson(), null);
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
    Duration timeout = wait.timeout();
    try (ClusterStore store = source.openCluster(false)) {
      TicketChange change = new TicketChange(store, new SetTicket(ticket, state));
      if (isSimulation || timeout == null) {
        return printer().print(change.send(mode(false)));
      }
      ClusterWait clusterWait = new ClusterWait(store);
      int exitCode =
          printer()
              .waitAndPrint(
                  clusterWait,
                  change.send(mode(false)),
                  timeout,
                  ClusterWait.Outcome::isCertain,
                  change::makes);
      return exitCode == ExitCode.OK.number()
          ? ExitCode.ofCheck(change.isAchieved(clusterWait))
          : exitCode;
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
      throw new UsageException(
          "`restart` needs a running cluster, and cannot be used with `--file`");
    }
    Duration timeout = Objects.requireNonNullElse(wait.timeout(), WaitOption.DEFAULT);
    try (ClusterStore store = source.openCluster(isForced)) {
      Result rolled =
          new RollingRestart(store, resource, timeout)
              .run(mode(true), this::printProgress)
              .orElse(null);
      return rolled == null
          ? new ResourceRestart(resource).run(store, mode(true), timeout, printer())
          : report(store, rolled, timeout);
    }
  }

  private void printProgress(String line) {
    if (!source.isJson()) {
      spec.commandLine().getOut().println(line);
      spec.commandLine().getOut().flush();
    }
  }
}
