package dev.drover.cli;

import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists subcommands in the help: first their groups, and then the editors. */
final class GroupedCommandList {
  private static final int NAME_WIDTH = 23;
  private static final int INDENT = 2;

  private GroupedCommandList() {}

  /** Replaces the list of subcommands in the help of a command that has groups. */
  static void install(CommandSpec command) {
    List<CommandGroup> groups = CommandGroup.BY_COMMAND.get(command.qualifiedName());
    if (groups != null) {
      var sections = command.usageMessage().sectionMap();
      sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, help -> "");
      sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> render(help, groups));
    }
  }

  private static String render(Help help, List<CommandGroup> groups) {
    StringBuilder text = new StringBuilder();
    for (CommandGroup group : groups) {
      text.append(renderGroup(help, group.title(), group.commands()));
    }
    List<String> editors =
        help.commandSpec().subcommands().values().stream()
            .map(CommandLine::getCommandSpec)
            .filter(PcsEditors::contains)
            .map(CommandSpec::name)
            .distinct()
            .sorted()
            .toList();
    if (!editors.isEmpty()) {
      text.append(renderGroup(help, PcsEditors.TITLE, editors));
      text.append('\n').append(renderNote(help));
    }
    return text.toString();
  }

  private static String renderGroup(Help help, String title, List<String> names) {
    CommandSpec parent = help.commandSpec();
    TextTable table =
        TextTable.forColumns(
            help.colorScheme(),
            new Column(NAME_WIDTH, INDENT, Column.Overflow.SPAN),
            new Column(parent.usageMessage().width() - NAME_WIDTH, 0, Column.Overflow.WRAP));
    for (String name : names) {
      UsageMessageSpec usage =
          Objects.requireNonNull(parent.subcommands().get(name)).getCommandSpec().usageMessage();
      String summary = usage.header().length > 0 ? usage.header()[0] : usage.description()[0];
      table.addRowValues(help.colorScheme().commandText(name), help.colorScheme().text(summary));
    }
    return "\n" + title + ":\n" + table;
  }

  private static String renderNote(Help help) {
    int width = help.commandSpec().usageMessage().width();
    TextTable table =
        TextTable.forColumns(help.colorScheme(), new Column(width, INDENT, Column.Overflow.WRAP));
    table.indentWrappedLines = 0;
    table.addRowValues(PcsEditors.NOTE);
    return table.toString();
  }
}
