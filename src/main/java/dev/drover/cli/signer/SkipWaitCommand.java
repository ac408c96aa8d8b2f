package dev.drover.cli.signer;

import dev.drover.change.ClusterStore;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.protocol.OperatorRequest.SkipWaits;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover resource skip-wait}, which overrides a rule that waits for a time. */
@Command(
    name = "skip-wait",
    description =
        "End the waits that rules impose on a resource now, such as after fencing. Later waits apply again.",
    footer = "  drover resource skip-wait web")
public final class SkipWaitCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Parameters(paramLabel = "RESOURCE", description = "The name of the resource.")
  private String resource = "";

  @Option(
      names = "--accept-double-signing",
      description =
          "Also end a signer's wait for a new block. It may then sign again what it has signed on another node, which can cost its stake.")
  private boolean isDoubleSigningAccepted;

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description =
          "Change nothing unless the signer waits on this node. An overdue wait can move to another one.")
  private @Nullable String node;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    try (ClusterStore store = site.createClient().openStore(false)) {
      spec.commandLine()
          .getOut()
          .println(store.send(new SkipWaits(resource, isDoubleSigningAccepted, node)));
    }
    return ExitCode.OK.number();
  }
}
