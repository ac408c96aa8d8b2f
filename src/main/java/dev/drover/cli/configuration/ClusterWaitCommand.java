package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ClusterWait;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.FailedCommandException;
import dev.drover.change.Polling;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.ReadinessQuery;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover cluster wait}, which waits until a cluster has nothing to do. */
@Command(
    name = "wait",
    description =
        "Wait until the running cluster has completed all changes. The exit code is 75 if that takes longer than the given time.",
    footer = "  drover cluster wait 2min")
public final class ClusterWaitCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Option(
      names = "--ready",
      description = "Also wait until every member has its vote, and every service can fail over.")
  private boolean needsReadiness;

  /** The last answer about the readiness. */
  private CommandResponse readiness = CommandResponse.ok("");

  private boolean hasExamined;

  @Parameters(
      arity = "0..1",
      paramLabel = "TIME",
      defaultValue = "60min",
      description = "The longest time to wait (default: ${DEFAULT-VALUE}).")
  private String time = "";

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    Duration timeout = WaitOption.parse(time);
    if (needsReadiness) {
      return awaitReadiness(timeout);
    }
    try (ClusterStore store = site.createClient().openStore(false)) {
      ConfigurationText configuration = store.read();
      ClusterWait wait = new ClusterWait(store);
      wait.requirePermission(configuration);
      if (wait.awaitCompletion(configuration, timeout, DefeatedRequest::isSigning)) {
        List<DefeatedRequest> overdue = wait.defeatedRequests();
        overdue.forEach(each -> Diagnostics.error(spec.commandLine().getErr(), each.sentence()));
        return ExitCode.ofCheck(overdue.isEmpty());
      }
      Diagnostics.error(
          spec.commandLine().getErr(),
          "timed out: the cluster is still busy\nhint: see `drover status` for the reason");
      return ExitCode.TIMED_OUT.number();
    }
  }

  /** A cluster is ready only while it is idle. */
  private int awaitReadiness(Duration timeout) throws IOException, InputException {
    CommandSender sender = site.createSender();
    if (Polling.await(site.access().timer(), timeout, () -> isReady(sender))) {
      return sender.print(readiness);
    }
    Diagnostics.error(spec.commandLine().getErr(), "timed out: " + readiness.text().strip());
    return ExitCode.TIMED_OUT.number();
  }

  /** Connects again each time, because daemons restart during an upgrade. */
  private boolean isReady(CommandSender sender) throws FailedCommandException {
    try {
      // The first examination notices a repair at once, and the last one a new fault.
      if (hasExamined) {
        readiness = ReadinessQuery.ask(sender);
      }
      if (!hasExamined || readiness.succeeded()) {
        readiness = ReadinessQuery.askAfterExaminations(sender);
        hasExamined = true;
      }
    } catch (FailedCommandException olderLeader) {
      throw olderLeader;
    } catch (IOException unreachable) {
      readiness = CommandResponse.unavailable(String.valueOf(unreachable.getMessage()));
    }
    return readiness.succeeded();
  }
}
