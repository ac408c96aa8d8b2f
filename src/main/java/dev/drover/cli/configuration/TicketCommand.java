package dev.drover.cli.configuration;

import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code drover ticket}, which gives tickets to a cluster and takes them away. */
@Command(name = "ticket", description = "Grant or revoke tickets that resources depend on.")
public final class TicketCommand extends CommandWithSubcommands {
  private static final String SECTION = "tickets";

  @Command(
      name = "grant",
      description = "Grant a ticket to the cluster. Revoke it from every other cluster first.",
      footer = "  drover ticket grant siteA")
  int grant(
      @Mixin ChangeOptions change,
      @Parameters(paramLabel = "TICKET", description = "The name of the ticket.") String ticket)
      throws IOException, InputException {
    return setState(change, ticket, "granted");
  }

  @Command(
      name = "revoke",
      description = "Revoke a ticket. Its resources stop, unless `loss-policy` says otherwise.",
      footer = "  drover ticket revoke siteA")
  int revoke(
      @Mixin ChangeOptions change,
      @Parameters(paramLabel = "TICKET", description = "The name of the ticket.") String ticket)
      throws IOException, InputException {
    return setState(change, ticket, "revoked");
  }

  @Command(
      name = "standby",
      description =
          "Stop the resources of a ticket, but keep the ticket. `grant` activates it again.",
      footer = "  drover ticket standby siteA")
  int standby(
      @Mixin ChangeOptions change,
      @Parameters(paramLabel = "TICKET", description = "The name of the ticket.") String ticket)
      throws IOException, InputException {
    return setState(change, ticket, "standby");
  }

  private static int setState(ChangeOptions change, String ticket, String state)
      throws IOException, InputException {
    if (change.isForCluster()) {
      return change.setTicket(ticket, state);
    }
    return change.apply(document -> {
      YamlNode.Mapping tickets = YamlNodes.asMap(document.section(SECTION));
      document.setSection(SECTION, YamlNodes.with(tickets, ticket, YamlNodes.text(state)));
    });
  }
}
