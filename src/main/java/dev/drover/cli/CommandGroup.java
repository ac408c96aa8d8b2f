package dev.drover.cli;

import java.util.List;
import java.util.Map;

/**
 * A group in which the help lists subcommands. The daily ones come first, and {@link PcsEditors}
 * are in none.
 *
 * @param names the subcommands, separated by spaces
 */
record CommandGroup(String title, String names) {
  private static final List<CommandGroup> TOP =
      List.of(
          new CommandGroup("Inspect a cluster", "status why explain events history quorum console"),
          new CommandGroup("Operate a cluster", "config resource node attribute ticket"),
          new CommandGroup("Fence nodes", "stonith drbd"),
          new CommandGroup("Set up and run a cluster", "demo cluster migrate daemon worker"),
          new CommandGroup(
              "Write, test and deploy rules", "rules simulate inspect explore test policy"),
          new CommandGroup("Other commands", "help generate-completion"));
  private static final List<CommandGroup> RESOURCE =
      List.of(
          new CommandGroup("Inspect", "list config failcount"),
          new CommandGroup(
              "Control", "switchover restart enable disable move ban clear manage unmanage"),
          new CommandGroup(
              "Recover",
              "check cleanup refresh skip-wait continue-alone accept-data unguard debug"),
          new CommandGroup("Find agents", "agents describe standards providers"));
  private static final List<CommandGroup> STONITH =
      List.of(
          new CommandGroup("Inspect and test", "config history failcount test"),
          new CommandGroup("Fence nodes", "fence confirm"),
          new CommandGroup("Control devices", "enable disable cleanup refresh"),
          new CommandGroup("Find agents", "list describe"));
  private static final List<CommandGroup> CLUSTER =
      List.of(
          new CommandGroup("Operate", "verify wait start stop report"),
          new CommandGroup("Set up", "init node operator renew"),
          new CommandGroup("Back up and recover", "backup restore salvage"));
  private static final List<CommandGroup> NODE =
      List.of(new CommandGroup("Control", "standby unstandby maintenance unmaintenance"));

  /** The groups of each command that has some, by its qualified name. */
  static final Map<String, List<CommandGroup>> BY_COMMAND =
      Map.of(
          "drover", TOP,
          "drover resource", RESOURCE,
          "drover stonith", STONITH,
          "drover cluster", CLUSTER,
          "drover node", NODE);

  List<String> commands() {
    return List.of(names.split(" "));
  }
}
