package dev.drover.cli.configuration;

import dev.drover.cli.common.NodeName;
import dev.drover.cli.common.SiteOption;
import dev.drover.controller.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.controller.state.ConfigurationOverride.Kind;
import dev.drover.format.InputException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code drover node}, which sets standby and maintenance mode. */
@Command(name = "node", description = "Manage standby, maintenance and attributes of nodes.")
public final class NodeCommand extends NodeConfigurationCommands {

  @Command(
      name = "standby",
      description = "Put a node in standby, so that its resources move to other nodes.",
      footerHeading = "%nExample:%n",
      footer = "  drover node standby node1")
  int standby(@Mixin SiteOption site, @Mixin NodeName node) throws IOException, InputException {
    return setAttribute(site, node.get(), "standby", "on");
  }

  @Command(
      name = "unstandby",
      description = "Take a node out of standby, so that it can run resources again.",
      footerHeading = "%nExample:%n",
      footer = "  drover node unstandby node1")
  int unstandby(@Mixin SiteOption site, @Mixin NodeName node) throws IOException, InputException {
    return setAttribute(site, node.get(), "standby", null);
  }

  @Command(
      name = "maintenance",
      description =
          "Put a node in maintenance mode: the cluster neither starts, stops nor monitors resources there.",
      footerHeading = "%nExamples:%n",
      footer = {"  drover node maintenance node1", "  drover node maintenance --off node1"})
  int maintenance(
      @Mixin SiteOption site,
      @Option(names = "--off", description = "Take the node out of maintenance mode.") boolean off,
      @Mixin NodeName node)
      throws IOException, InputException {
    return setAttribute(site, node.get(), "maintenance", off ? null : "true");
  }

  private static int setAttribute(SiteOption site, String node, String name, @Nullable String value)
      throws IOException, InputException {
    return site.createSender()
        .sendChange(
            new OverrideConfiguration(
                new ConfigurationOverride(Kind.NODE_ATTRIBUTE, node, name, value)));
  }
}
