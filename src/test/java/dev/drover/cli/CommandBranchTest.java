package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.configuration.ResourceCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests that a command behaves the same if only its branch of the tree is created. */
class CommandBranchTest {
  @Test
  void everyNameLeadsToTheSameCommandAsInTheWholeTree() {
    for (Class<?> type : Drover.class.getAnnotation(CommandLine.Command.class).subcommands()) {
      if (CommandWithSubcommands.class.isAssignableFrom(type)) {
        compareSubcommands(type, new CommandLine(type), List.of());
      }
    }
  }

  private static void compareSubcommands(Class<?> top, CommandLine whole, List<String> path) {
    assertThat(whole.getCommandSpec().args()).as("a branch would lack them").isEmpty();
    for (Map.Entry<String, CommandLine> entry : whole.getSubcommands().entrySet()) {
      List<String> words = new ArrayList<>(path);
      words.add(entry.getKey());
      CommandLine found = CommandBranch.create(top, words);
      for (String word : words) {
        assertThat(found.getSubcommands().values()).containsOnly(found.getSubcommands().get(word));
        found = found.getSubcommands().get(word);
      }
      CommandLine expected = entry.getValue();
      assertThat(found.getUsageMessage()).isEqualTo(expected.getUsageMessage());
      assertThat(CommandExamples.implementation(found.getCommandSpec()))
          .isEqualTo(CommandExamples.implementation(expected.getCommandSpec()));
      if (!expected.getSubcommands().isEmpty()
          && expected.getCommand() instanceof CommandWithSubcommands) {
        compareSubcommands(top, expected, words);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "resource enabel web | did you mean `enable`?",
        "resource op ad web | did you mean `add`?",
        "resource op | expected a command: add, ",
        "resource enable web --wiat | did you mean `--wait`?",
        "resource enable | see `drover resource enable --help`",
        "resource remove | see `drover resource delete --help`",
        "resource op add --output-as=json | \"exitCode\"",
        "resource enable disable -f missing.yaml | missing.yaml"
      })
  void errorsAreThoseOfTheWholeTree(String line, String expected) {
    String[] words = line.split(" ");
    StringWriter whole = new StringWriter();
    StringWriter branch = new StringWriter();
    CommandLine resource = new CommandLine(ResourceCommand.class).setCommandName("drover resource");

    int exitCode = Drover.run(new PrintWriter(branch), new PrintWriter(branch), words);

    assertThat(exitCode)
        .isEqualTo(
            Drover.execute(resource, new PrintWriter(whole), new PrintWriter(whole), words, 1));
    assertThat(branch.toString()).isEqualTo(whole.toString()).contains(expected);
  }
}
