package dev.drover.cli.fencing;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.client.CommandClient;
import dev.drover.format.InputException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.TestDevice;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover stonith test}, which asks a fencing device from each member. */
@Command(
    name = "test",
    description = {
      "Check from each member that a fencing device works.",
      "No node is powered off. The exit code is 1 if the check fails on any member."
    },
    footer = "  drover stonith test fence-node1")
final class StonithTestCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Parameters(paramLabel = "DEVICE", description = "The name of the device.")
  private String device = "";

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws InputException {
    SiteConfiguration operatorSite = site.readOperatorSite();
    PrintWriter out = spec.commandLine().getOut();
    ExitCode exitCode = ExitCode.OK;
    for (SiteConfiguration.Member member : operatorSite.members()) {
      if (member.isWitness()) {
        continue;
      }
      CommandResponse response = test(operatorSite.withOnlyMember(member));
      out.printf("%s: %s%n", member.name(), response.text());
      out.flush();
      if (response.exitCode() != CommandResponse.OK) {
        exitCode = ExitCode.EXPECTATION_FAILED;
      }
    }
    return exitCode.number();
  }

  private CommandResponse test(SiteConfiguration memberSite) {
    try {
      return new CommandClient(site.access(), memberSite).send(new TestDevice(device));
    } catch (IOException unreachable) {
      return CommandResponse.unavailable(String.valueOf(unreachable.getMessage()));
    }
  }
}
