package dev.drover.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Tests the man pages and the completion script that the build creates from the commands. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ManualIT {
  private static final Path BUILD_FOLDER = Path.of(System.getProperty("drover.built", "target"));

  private final List<CommandSpec> commands = new ArrayList<>();

  ManualIT() {
    collect(new CommandLine(new Drover()).getCommandSpec());
  }

  @Test
  void everyCommandHasExactlyOneManPage() throws IOException {
    try (Stream<Path> pages = Files.list(BUILD_FOLDER.resolve("man"))) {
      assertEquals(
          commands.stream().map(ManualIT::manPage).distinct().sorted().toList(),
          pages.sorted().toList());
    }
  }

  @ParameterizedTest
  @MethodSource("commands")
  void manPageListsEveryOptionOfItsCommand(CommandSpec command) throws IOException {
    String page = Files.readString(manPage(command)).replace("\\-", "-");
    assertTrue(page.contains(".SH \"SYNOPSIS\""), page);
    for (OptionSpec option : command.options()) {
      assertTrue(
          option.hidden()
              || page.contains("\\fB" + option.longestName() + "\\fP")
              || page.contains(", " + option.longestName() + "\\fP"),
          option.longestName());
    }
  }

  @Test
  void completionScriptCoversEveryCommand() throws IOException {
    String script = Files.readString(BUILD_FOLDER.resolve("completion.bash"));
    assertTrue(script.contains("complete -F _complete_drover"), script);
    for (CommandSpec command : commands) {
      String function = command.qualifiedName("_").replace("-", "");
      assertTrue(script.contains("function _picocli_" + function + "()"), function);
    }
  }

  List<CommandSpec> commands() {
    return commands;
  }

  private void collect(CommandSpec command) {
    if (!command.usageMessage().hidden()) {
      // Creating the help hides the former names of options.
      commands.add(command.commandLine().getHelp().commandSpec());
      command.subcommands().values().forEach(subcommand -> collect(subcommand.getCommandSpec()));
    }
  }

  private static Path manPage(CommandSpec command) {
    return BUILD_FOLDER.resolve("man").resolve(command.qualifiedName("-") + ".1");
  }
}
