package dev.drover.cli;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * A group in which the help lists subcommands.
 *
 * @param names the subcommands, separated by spaces
 */
record CommandGroup(String title, String names) {
  private static final List<CommandGroup> TOP =
      List.of(
          new CommandGroup("Set up and run a cluster", "demo cluster migrate daemon worker"),
          new CommandGroup("Inspect a cluster", "status why explain events history quorum console"),
          new CommandGroup("Manage resources and nodes", "resource node attribute ticket"),
          new CommandGroup("Configure a cluster", "config constraint property tag alert"),
          new CommandGroup("Fence nodes", "stonith drbd"),
          new CommandGroup(
              "Write, test and deploy rules", "rules simulate inspect explore test policy"),
          new CommandGroup("Other commands", "help generate-completion"));
  private static final List<CommandGroup> RESOURCE =
      List.of(
          new CommandGroup("Inspect", "list config failcount"),
          new CommandGroup("Configure", "create update delete meta op utilization defaults"),
          new CommandGroup("Groups and clones", "group ungroup clone promotable master unclone"),
          new CommandGroup(
              "Control", "enable disable restart switchover move ban clear manage unmanage"),
          new CommandGroup(
              "Recover",
              "check cleanup refresh skip-wait continue-alone accept-data unguard debug"),
          new CommandGroup("Find agents", "agents describe standards providers"));
  static final Map<String, List<CommandGroup>> BY_COMMAND =
      Map.of("drover", TOP, "resource", RESOURCE);
  private static final int NAME_WIDTH = 23;

  List<String> commands() {
    return List.of(names.split(" "));
  }

  /** Replaces the list of subcommands in the help of a command that has groups. */
  static void install(CommandSpec command) {
    List<CommandGroup> groups = BY_COMMAND.get(command.name());
    if (groups != null) {
      var sections = command.usageMessage().sectionMap();
      sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
      sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> render(help, groups));
    }
  }

  private static String render(Help help, List<CommandGroup> groups) {
    Map<String, CommandLine> subcommands = help.commandSpec().subcommands();
    int width = help.commandSpec().usageMessage().width();
    StringBuilder text = new StringBuilder();
    for (CommandGroup group : groups) {
      TextTable table =
          TextTable.forColumns(
              help.colorScheme(),
              new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
              new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
      for (String name : group.commands()) {
        UsageMessageSpec usage =
            Objects.requireNonNull(subcommands.get(name)).getCommandSpec().usageMessage();
        String summary = usage.header().length > 0 ? usage.header()[0] : usage.description()[0];
        table.addRowValues(help.colorScheme().commandText(name), help.colorScheme().text(summary));
      }
      text.append('\n').append(group.title).append(":\n").append(table);
    }
    return text.toString();
  }
}
