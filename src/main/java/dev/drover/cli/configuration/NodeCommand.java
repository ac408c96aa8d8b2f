package dev.drover.cli.configuration;

import dev.drover.change.NodeMode;
import dev.drover.format.InputException;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover node}, which sets standby and maintenance mode. */
@Command(name = "node", description = "Set standby, maintenance or attributes of existing nodes.")
public final class NodeCommand extends NodeConfigurationCommands {

  /** The nodes whose mode a command changes. */
  static final class Selection {
    @Mixin private ChangeOptions change = new ChangeOptions();

    @Option(names = "--all", description = "Change all nodes.")
    private boolean isForAll;

    @Parameters(
        paramLabel = "NODE",
        description = "The names of the nodes (default: this machine).")
    private List<String> nodes = List.of();

    int set(NodeMode mode, boolean isOn) throws IOException, InputException {
      return change.setMode(mode, isOn, nodes, isForAll);
    }
  }

  @Command(
      name = "standby",
      description = "Put nodes in standby, so that their resources move to other nodes.",
      footer = "  drover node standby node1")
  int standby(@Mixin Selection nodes) throws IOException, InputException {
    return nodes.set(NodeMode.STANDBY, true);
  }

  @Command(
      name = "unstandby",
      description = "Take nodes out of standby, so that they can run resources again.",
      footer = "  drover node unstandby node1")
  int unstandby(@Mixin Selection nodes) throws IOException, InputException {
    return nodes.set(NodeMode.STANDBY, false);
  }

  @Command(
      name = "maintenance",
      description =
          "Put nodes in maintenance mode: the cluster neither starts, stops nor monitors resources there.",
      footer = "  drover node maintenance node1")
  int maintenance(
      @Mixin Selection nodes,
      @Option(names = "--off", description = "The same as `drover node unmaintenance`.")
          boolean off)
      throws IOException, InputException {
    return nodes.set(NodeMode.MAINTENANCE, !off);
  }

  @Command(
      name = "unmaintenance",
      description = "Take nodes out of maintenance mode.",
      footer = "  drover node unmaintenance node1")
  int unmaintenance(@Mixin Selection nodes) throws IOException, InputException {
    return nodes.set(NodeMode.MAINTENANCE, false);
  }
}
