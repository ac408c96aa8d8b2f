package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ClusterWait;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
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
    try (ClusterStore store = site.createClient().openStore(false)) {
      if (new ClusterWait(store).awaitCompletion(store.read(), timeout)) {
        return ExitCode.OK.number();
      }
      Diagnostics.error(
          spec.commandLine().getErr(),
          "timed out: the cluster is still busy\nhint: see `drover status` for the reason");
      return ExitCode.TIMED_OUT.number();
    }
  }
}
