package dev.drover.cli;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.docs.ManualPage;
import dev.drover.docs.ManualPage.CodeBlock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the manual's examples that need no cluster, and parses all its other commands. {@code
 * ReadmeIT} covers the README.
 */
class ManualExamplesTest {
  /** Text in double quotes belongs to one word, and keeps its quotes. */
  private static final Pattern WORD = Pattern.compile("(?:\"[^\"]*\"|\\S)+");

  /** A command after an optional prompt, without a comment, a redirection or a second command. */
  private static final Pattern COMMAND =
      Pattern.compile("(?:\\S*[$#] )?(?:\\./)?drover (.*?)(?: +(?:#|>|&&).*)?");

  private static final Pattern OFFLINE_EXAMPLE =
      Pattern.compile(
          "\\$ drover (simulate|inspect|explore|test|rules|policy init|config convert|why \\S+) .*");

  /**
   * A command in a code block.
   *
   * @param output the lines up to the next command, without ellipses
   */
  private record Command(String line, CommandExamples.Example example, List<String> output) {
    boolean isOffline() {
      return OFFLINE_EXAMPLE.matcher(line).matches();
    }

    boolean showsUsageError() {
      return output.stream().anyMatch(shown -> shown.matches("error: .* is a command of `pcs`.*"));
    }
  }

  @ParameterizedTest
  @MethodSource("pagesWithOfflineExamples")
  void examplesPrintWhatThePageShows(ManualPage page, @TempDir Path directory) throws IOException {
    for (CodeBlock block : page.codeBlocks()) {
      block.provideFileIn(directory);
      commands(block).stream().filter(Command::isOffline).forEach(each -> run(each, directory));
    }
  }

  /** No command of their pages runs these examples, or lets them pass. */
  @Test
  void exampleScenariosPassStrictly(@TempDir Path directory) throws IOException {
    List<CodeBlock> tutorial = ManualPage.read(Path.of("docs/policy-tests.md")).codeBlocks();
    List<CodeBlock> reference =
        ManualPage.read(Path.of("docs/reference/test-steps.md")).codeBlocks();
    String cluster = findBlock(tutorial, "nodes:");
    Files.writeString(directory.resolve("banned.yaml"), cluster);
    Files.writeString(directory.resolve("cluster.yaml"), cluster.replace("-INFINITY", "0"));
    Files.writeString(directory.resolve("web.feature"), findBlock(tutorial, "Feature:"));
    Files.writeString(
        directory.resolve("timing.feature"),
        "Feature: f\nBackground:\nGiven the cluster in 'banned.yaml'\n"
            + findBlock(tutorial, "  Scenario:"));
    Files.writeString(directory.resolve("scenario.yaml"), findBlock(reference, "scenario:"));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);

    assertEquals(
        0, Drover.run(out, out, "test", "--strict", directory.toString()), output::toString);
    assertTrue(output.toString().startsWith("3 scenarios passed"), output::toString);
  }

  private static String findBlock(List<CodeBlock> blocks, String beginning) {
    return blocks.stream()
        .map(CodeBlock::text)
        .filter(text -> text.startsWith(beginning))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void tutorialsAreAmongTheExamples() throws IOException {
    List<String> pages = pagesWithOfflineExamples().map(ManualPage::toString).toList();
    assertTrue(
        pages.containsAll(
            List.of("docs/first-rule.md", "docs/policy-tests.md", "docs/simulate.md")),
        pages.toString());
  }

  @Test
  void everyCommandIsValid() throws IOException {
    for (ManualPage page : ManualPage.readAll()) {
      commands(page)
          .filter(command -> !command.showsUsageError())
          .forEach(command ->
              assertDoesNotThrow(() -> command.example().parse(), page + ": " + command.line()));
    }
  }

  static Stream<ManualPage> pagesWithOfflineExamples() throws IOException {
    return ManualPage.readAll().stream()
        .filter(page -> commands(page).anyMatch(Command::isOffline));
  }

  private static void run(Command command, Path directory) {
    StringWriter buffer = new StringWriter();
    PrintWriter out = new PrintWriter(buffer, true);
    int exitCode =
        Drover.run(out, out, command.example().wordsWithFilesIn(directory).toArray(String[]::new));
    String output = buffer.toString().replace(directory + "/", "");
    if (command.output().isEmpty()) {
      assertEquals(0, exitCode, command.line() + "\n" + output);
    }
    if (command.line().matches("\\$ drover (test|simulate) .*")) {
      List<String> warnings = output.lines().filter(line -> line.startsWith("warning:")).toList();
      assertTrue(
          command.output().containsAll(warnings),
          command.line() + " has a warning that the page omits:\n" + output);
    }
    List<String> printed = output.lines().map(ManualExamplesTest::withoutMeasurements).toList();
    for (String line : command.output()) {
      int index = printed.indexOf(withoutMeasurements(line));
      assertTrue(
          index >= 0,
          command.line() + ": `" + line + "` is missing or out of order in:\n" + output);
      printed = printed.subList(index + 1, printed.size());
    }
  }

  /** Removes what varies: the duration of a test run, the number of rules, and their lines. */
  private static String withoutMeasurements(String line) {
    return line.replaceAll(" \\(([\\d.]+ s|line \\d+)\\)$|^\\d+ of \\d+ rules|\\.drl:\\d+", "");
  }

  private static Stream<Command> commands(ManualPage page) {
    return page.codeBlocks().stream().flatMap(block -> commands(block).stream());
  }

  private static List<Command> commands(CodeBlock block) {
    List<Command> commands = new ArrayList<>();
    for (String line : block.text().replace("\\\n", " ").lines().toList()) {
      Matcher command = COMMAND.matcher(line);
      if (command.matches()) {
        List<String> words =
            WORD.matcher(command.group(1)).results().map(MatchResult::group).toList();
        commands.add(
            new Command(line, new CommandExamples.Example(line, words), new ArrayList<>()));
      } else if (!commands.isEmpty() && !line.equals("…")) {
        commands.get(commands.size() - 1).output().add(line);
      }
    }
    return commands;
  }
}
