package dev.drover.cli;

import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;

/** Gives the footer of each command its heading, in the help and in the man pages. */
final class ExampleHeadings implements IModelTransformer {
  @Override
  public CommandSpec transform(CommandSpec command) {
    int examples = command.usageMessage().footer().length;
    if (examples > 0) {
      command.usageMessage().footerHeading(examples == 1 ? "%nExample:%n" : "%nExamples:%n");
    }
    command.subcommands().values().forEach(subcommand -> transform(subcommand.getCommandSpec()));
    return command;
  }
}
