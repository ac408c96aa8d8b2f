package dev.drover.cli.configuration;

import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.protocol.OperatorRequest.AcceptData;
import dev.drover.protocol.OperatorRequest.ContinueAlone;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Holds the commands that change which nodes of a database are eligible for promotion. */
public final class EligibilityCommands {
  private EligibilityCommands() {}

  /** Implements {@code drover resource accept-data}. */
  @Command(
      name = "accept-data",
      description =
          "Let a database be promoted with the data of a node, even if that is older or different. What only other nodes have is lost.",
      footer = "  drover resource accept-data db node2")
  public static final class AcceptDataCommand implements Callable<Integer> {
    @Mixin private SiteOption site = new SiteOption();

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The name of the database.")
    private String resource = "";

    @Parameters(index = "1", paramLabel = "NODE", description = "The node whose data counts.")
    private String node = "";

    @Override
    public Integer call() throws IOException, InputException {
      return site.createSender().sendAndPrint(new AcceptData(resource, node));
    }
  }

  /** Implements {@code drover resource continue-alone}. */
  @Command(
      name = "continue-alone",
      description =
          "End a primary's wait for a synchronous standby. No standby can be promoted until it has caught up; commits then wait for it again.",
      footer = "  drover resource continue-alone db")
  public static final class ContinueAloneCommand implements Callable<Integer> {
    @Mixin private SiteOption site = new SiteOption();

    @Parameters(paramLabel = "RESOURCE", description = "The name of the database.")
    private String resource = "";

    @Override
    public Integer call() throws IOException, InputException {
      return site.createSender().sendAndPrint(new ContinueAlone(resource));
    }
  }
}
