package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ClusterWait;
import dev.drover.change.FailedCommandException;
import dev.drover.change.Switchover;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.ResourceName;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Stage;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover resource switchover}. */
@Command(
    name = "switchover",
    description = {
      "Move a service or its promoted role to another node, and return it if it fails there.",
      "Nothing is changed if the node is not ready, or if the scores would move the service back. Without NODE, the cluster chooses one. The switchover succeeds once the service has stayed up and its checks have passed. It leaves no constraint, and continues if this command is interrupted."
    },
    footer = "  drover resource switchover site --safe")
public final class SwitchoverCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();
  @Mixin private OutputOption output = new OutputOption();
  @Mixin private ResourceName resource = new ResourceName();

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      description = "The name of the node.")
  private @Nullable String node;

  @Option(
      names = {"--dry-run", "--simulate"},
      description = "Only check the node, and show what the cluster would do.")
  private boolean isSimulation;

  @Option(
      names = "--safe",
      description = "Reject the switchover if another service would be down afterwards.")
  private boolean isSafe;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "10min",
      description =
          "End the switchover after this time, with the exit code 75 (default: ${DEFAULT-VALUE}).")
  private String timeout = "";

  @Option(
      names = "--watch-for",
      paramLabel = "TIME",
      description = "How long the service must stay up (default: 10s, or until its next monitor).")
  private @Nullable String watch;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    BeginSwitchover request = createRequest();
    PrintWriter err = spec.commandLine().getErr();
    ResultPrinter printer =
        new ResultPrinter(spec.commandLine().getOut(), err, output.isJson(), null);
    try (ClusterStore store = site.createClient().openStore(true)) {
      Switchover switchover = begin(store, request, printer);
      switchover.report().outages().forEach(outage -> Diagnostics.warning(err, outage));
      err.flush();
      if (!switchover.isInProgress()) {
        return printer.print(switchover.toUnchangedResult());
      }
      printProgress(switchover.report().progress().text());
      SwitchoverProgress end = switchover.awaitEnd(this::printProgress);
      if (end.stage() == Stage.COMPLETED) {
        if (end.phase() == null) {
          Diagnostics.warning(
              err,
              "the service may not have been watched: the leader has changed, or another command has ended the switchover");
          err.flush();
        }
        return printer.waitAndPrint(
            new ClusterWait(store),
            switchover.toResult(ExitCode.OK.number(), end.text()),
            request.timeout(),
            switchover::isAchieved);
      }
      if (end.stage() == Stage.TIMED_OUT) {
        return printer.print(switchover.toResult(ExitCode.TIMED_OUT.number(), end.text()));
      }
      int exitCode =
          printer.print(switchover.toResult(ExitCode.EXPECTATION_FAILED.number(), end.text()));
      err.flush();
      switchover.awaitRecovery().forEach(this::printProgress);
      return exitCode;
    }
  }

  private BeginSwitchover createRequest() {
    try {
      return new BeginSwitchover(
          resource.get(),
          node,
          WaitOption.parse(timeout),
          isSafe,
          isSimulation,
          watch == null ? null : WaitOption.parse(watch));
    } catch (IllegalArgumentException outOfRange) {
      throw new UsageException("found `%s`, %s".formatted(timeout, outOfRange.getMessage()));
    }
  }

  private static Switchover begin(
      ClusterStore store, BeginSwitchover request, ResultPrinter printer) throws IOException {
    try {
      return Switchover.begin(store, request);
    } catch (FailedCommandException rejected) {
      // If no member has answered, the switchover may still begin.
      if (rejected.exitCode() != CommandResponse.UNAVAILABLE) {
        printer.printRejection(String.valueOf(rejected.getMessage()));
      }
      throw rejected;
    }
  }

  private void printProgress(String line) {
    if (!output.isJson()) {
      spec.commandLine().getOut().println(line);
      spec.commandLine().getOut().flush();
    }
  }
}
