package dev.drover.cli;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import picocli.CommandLine.Help;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Prepares the commands for the help, the man pages and the completion. */
final class HelpLayout implements IModelTransformer {
  /** Its only subcommand also exists below {@code stonith}. */
  private static final String DUPLICATE = "drover fence";

  /** These changes accept {@code --force} like all others, but add nothing that it would allow. */
  private static final Pattern WITHOUT_CHECKS =
      Pattern.compile(
          "(un)?(standby|maintenance|manage)|(en|dis)able|un(group|clone)|move|ban|clear|restart|delete|remove|grant|revoke");

  @Override
  public CommandSpec transform(CommandSpec command) {
    int examples = command.usageMessage().footer().length;
    if (examples > 0) {
      command.usageMessage().footerHeading(examples == 1 ? "%nExample:%n" : "%nExamples:%n");
      // A wrapped example cannot be copied.
      String lines = String.join("\n", command.usageMessage().footer()) + "\n";
      command.usageMessage().sectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> lines);
    }
    if (DUPLICATE.equals(command.qualifiedName())) {
      command.usageMessage().hidden(true);
    }
    if (command.parent() != null) {
      command.usageMessage().exitCodeListHeading("").exitCodeList(Map.of());
    }
    command.usageMessage().helpFactory(HelpLayout::createHelp);
    GroupedCommandList.install(command);
    command.subcommands().values().forEach(subcommand -> transform(subcommand.getCommandSpec()));
    return command;
  }

  /** Removes options only when the help is shown, because the command cannot run afterwards. */
  private static Help createHelp(CommandSpec command, Help.ColorScheme colors) {
    List.copyOf(command.options()).forEach(option -> hideUnneeded(command, option));
    return new Help(command, colors);
  }

  /** If an option has several long names, the help shows only the first. */
  private static void hideUnneeded(CommandSpec command, OptionSpec option) {
    String[] names = option.names();
    boolean forcesChange = names[0].equals("--force") && command.findOption("--safe") != null;
    if (names.length > 1 && names[0].startsWith("--")) {
      command.remove(option).addOption(option.toBuilder().names(names[0]).build());
    } else if (forcesChange && WITHOUT_CHECKS.matcher(command.name()).matches()) {
      command.remove(option);
    }
  }
}
