package dev.drover.cli;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The groups in which {@code drover --help} lists the commands. */
enum CommandGroup {
  SET_UP("Set up and run a cluster", "demo", "cluster", "migrate", "daemon", "agent"),
  INSPECT("Inspect a cluster", "status", "why", "events", "history", "quorum", "console"),
  OPERATE("Manage resources and nodes", "resource", "group", "op", "node", "attribute", "ticket"),
  CONFIGURE("Configure a cluster", "config", "constraint", "property", "tag", "alert"),
  FENCE("Fence nodes", "stonith", "fence", "drbd"),
  POLICY("Write, test and deploy rules", "rules", "simulate", "explore", "test", "policy"),
  OTHER("Other commands", "help", "generate-completion");

  private static final int NAME_WIDTH = 23;

  private final String title;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> commands;

  CommandGroup(String title, String... commands) {
    this.title = title;
    this.commands = List.of(commands);
  }

  List<String> commands() {
    return commands;
  }

  /** Replaces the list of commands in the help of the top command. */
  static CommandLine install(CommandLine drover) {
    drover.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
    drover.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroup::render);
    return drover;
  }

  private static String render(Help help) {
    Map<String, CommandLine> subcommands = help.commandSpec().subcommands();
    int width = help.commandSpec().usageMessage().width();
    StringBuilder text = new StringBuilder();
    for (CommandGroup group : values()) {
      TextTable table =
          TextTable.forColumns(
              help.colorScheme(),
              new Column(NAME_WIDTH, 2, Column.Overflow.SPAN),
              new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
      for (String name : group.commands) {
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
