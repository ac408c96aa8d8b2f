package dev.drover.cli;

import dev.drover.cli.common.CommandWithSubcommands;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.InitializationException;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Creates only the branch of the command tree that some words select. Where they select no
 * subcommand, all are created, so that errors can list and suggest them.
 */
final class CommandBranch {
  private CommandBranch() {}

  /**
   * Creates a command.
   *
   * @param words the arguments after its name
   */
  static CommandLine create(Class<?> type, List<String> words) {
    CommandLine subcommand =
        words.isEmpty() || !CommandWithSubcommands.class.isAssignableFrom(type)
            ? null
            : createSubcommand(type, words.get(0), words.subList(1, words.size()));
    if (subcommand == null) {
      return new CommandLine(type);
    }
    CommandSpec parent = instantiate(type).createSpecWithoutSubcommands();
    Command command = type.getAnnotation(Command.class);
    return new CommandLine(parent.name(command.name()).aliases(command.aliases()))
        .addSubcommand(subcommand);
  }

  static boolean hasName(Command command, String name) {
    return command.name().equals(name) || List.of(command.aliases()).contains(name);
  }

  private static @Nullable CommandLine createSubcommand(
      Class<?> parent, String name, List<String> words) {
    for (Method method : CommandLine.getCommandMethods(parent, null)) {
      if (hasName(method.getAnnotation(Command.class), name)) {
        return new CommandLine(method);
      }
    }
    for (Class<?> type : parent.getAnnotation(Command.class).subcommands()) {
      if (hasName(type.getAnnotation(Command.class), name)) {
        return create(type, words);
      }
    }
    return null;
  }

  private static CommandWithSubcommands instantiate(Class<?> type) {
    try {
      return CommandLine.defaultFactory().create(type.asSubclass(CommandWithSubcommands.class));
    } catch (Exception failure) {
      throw new InitializationException("cannot create " + type, failure);
    }
  }
}
