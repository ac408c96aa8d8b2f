package dev.drover.cli;

import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Gives the footer of each command its heading, in the help and in the man pages. */
final class ExampleHeadings implements IModelTransformer {
  @Override
  public CommandSpec transform(CommandSpec command) {
    int examples = command.usageMessage().footer().length;
    if (examples > 0) {
      command.usageMessage().footerHeading(examples == 1 ? "%nExample:%n" : "%nExamples:%n");
      // A wrapped example cannot be copied.
      String lines = String.join("\n", command.usageMessage().footer()) + "\n";
      command.usageMessage().sectionMap().put(UsageMessageSpec.SECTION_KEY_FOOTER, help -> lines);
    }
    command.subcommands().values().forEach(subcommand -> transform(subcommand.getCommandSpec()));
    return command;
  }
}
