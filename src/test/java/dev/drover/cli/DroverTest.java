package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.ExitCode;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class DroverTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path temp;

  @Test
  void helpListsTheCommandsByTask() {
    assertEquals(0, run("--help"));
    assertTrue(
        out.toString().matches("(?s).*\nFence nodes:\n  stonith +Manage [^\n]*\n  drbd +Keep .*"),
        out::toString);
    assertFalse(out.toString().contains("Commands:"), out::toString);
  }

  /** {@code --help} creates only the commands that it shows, and {@code help} creates all. */
  @ParameterizedTest
  @ValueSource(strings = {"", "status", "resource", "resource disable", "cluster operator add"})
  void helpOptionShowsTheSameAsHelpCommand(String command) {
    assertEquals(0, run(("help " + command).split(" ")));
    String expected = out.toString();
    out.getBuffer().setLength(0);

    assertEquals(0, run((command + " --help").strip().split(" ")));

    assertEquals(expected, out.toString());
  }

  @ParameterizedTest
  @CsvSource({
    "'', stonith, '  (fence|agent) '",
    "agent, drover worker, Exit codes",
    "resource, Find agents:, Commands:",
    "resource create, --force, --simulate",
    "node standby, --dry-run, --force",
    "cluster init, --worker, --agent|--output=",
    "cluster node remove, --force, '\\[DIR]'"
  })
  void helpOmitsOtherNamesAndRepetitions(String command, String shown, String hidden) {
    assertEquals(0, run((command + " --help").strip().split(" ")));
    assertThat(out.toString()).contains(shown).doesNotContainPattern(hidden);
  }

  @Test
  void directoryIsAnOptionOrTheLastArgument() {
    String shop = " " + temp.resolve("shop");
    for (String command :
        List.of(
            "cluster init --cluster shop --member a=192.0.2.1 --worker b=192.0.2.2 --worker c=192.0.2.3 --output-dir",
            "cluster renew --node b",
            "cluster renew --node c --directory",
            "cluster operator add ann --role read",
            "cluster operator add bob --role read --directory")) {
      assertEquals(0, run((command + shop).split(" ")), err::toString);
    }
    assertEquals(64, run("cluster", "renew"));
    assertEquals(64, run(("cluster renew other --directory" + shop).split(" ")));
  }

  @ParameterizedTest
  @CsvSource({
    "group list, drover resource group",
    "op defaults, drover resource op",
    "witness, drover --help",
    "test --sentences, drover test --help",
    "policy apply --skip-missing, --skip-offline",
    "migrate back --output x, --output-dir"
  })
  void unknownNameGetsASuggestion(String command, String suggestion) {
    assertEquals(64, run(command.split(" ")));
    assertThat(err.toString()).contains(suggestion);
  }

  @ParameterizedTest
  @CsvSource({"3601, found `3601`", "2h, found `7200`", "500ms, expected whole seconds"})
  void secondsMayHaveAUnit(String time, String error) {
    assertEquals(64, run("simulate", "--warm-up", time));
    assertThat(err.toString()).contains(error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "resource", "stonith", "cluster", "node"})
  void everyCommandIsAnEditorOrInExactlyOneGroup(String parent) {
    CommandLine drover = new CommandLine(new Drover());
    assertEquals(
        drover.getSubcommands().getOrDefault(parent, drover).getSubcommands().values().stream()
            .filter(command -> !command.getCommandSpec().usageMessage().hidden())
            .filter(command -> !PcsEditors.contains(command.getCommandSpec()))
            .map(CommandLine::getCommandName)
            .distinct()
            .sorted()
            .toList(),
        CommandGroup.BY_COMMAND.get(("drover " + parent).strip()).stream()
            .flatMap(group -> group.commands().stream())
            .sorted()
            .toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster", "cluster verify", "cluster operator add", "stonith level"})
  void helpShowsTheLastCommand(String command) {
    assertEquals(0, run(("help " + command).split(" ")));
    assertTrue(out.toString().startsWith("Usage: drover " + command + " ["), out::toString);
    assertFalse(out.toString().contains("Fence nodes:"), out::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ruls | unknown command `ruls` | did you mean `rules`? | drover",
        "verify | unknown command `verify` | did you mean `drover cluster verify` or `drover stonith level verify`? | drover",
        "cluster verfy | unknown command `verfy` | did you mean `verify`? | drover cluster",
        "status --ful=1 | unknown option `--ful` | did you mean `--full`? | drover status",
        "help now | unknown subcommand 'now'. | | drover",
        "status now | unexpected argument `now` | | drover status",
        "attribute show | missing required parameter: 'NODE' | | drover attribute show",
        "status --watch=x | invalid value for option '--watch': found `x`, expected whole seconds, such as `90` or `2min` | | drover status",
      })
  void usageErrorsHaveTheCommonForm(String words, String cause, String hint, String command) {
    assertEquals(64, run(words.split(" ")));
    assertEquals(
        "error: %s\n%shint: see `%s --help`\n"
            .formatted(cause, hint == null ? "" : "hint: " + hint + "\n", command),
        err.toString());
  }

  @Test
  void suggestsANodeForAMisspelledOne() {
    String cluster = "scenarios/guests/needs-nothing.xml";
    assertEquals(65, run("simulate", cluster, "-u", "wm"));
    assertEquals(
        "error: "
            + cluster
            + ": found `wm`, expected a node of this cluster\nhint: did you mean `vm`?\n",
        err.toString());
  }

  @Test
  void quorumOfSimulationMayFollowWithoutEqualsSign() {
    String cluster = "scenarios/guests/machine-stops.xml";
    assertEquals(0, run("simulate", "-R", "--quorum=no", cluster), err::toString);
    String expected = out.toString();
    out.getBuffer().setLength(0);
    assertEquals(0, run("simulate", "-R", "-q", "no", cluster), err::toString);
    assertEquals(expected, out.toString());
  }

  @Test
  void optionsWithoutEffectAreReported() {
    String cluster = "scenarios/guests/machine-stops.xml";
    assertEquals(64, run("simulate", "--profile", "--node-down", "vm", cluster));
    assertTrue(
        err.toString().contains("error: `--profile` cannot be used with `--node-down`\n"),
        err.toString());
    assertEquals(64, run("simulate", "--output-dir", temp.toString(), "-O", "x", cluster));
    String scenario = "scenarios/validator-pair/active-node-loses-power.yaml";
    assertEquals(0, run("simulate", "-s", "-d", "pcmk1", scenario));
    assertTrue(
        err.toString()
            .contains(
                "warning: `" + scenario + "` is a scenario, so `--show-scores`, `--node-down`"),
        err.toString());
  }

  @Test
  void profilePrintsDecidingAndReadingTimes() {
    assertEquals(
        0,
        run(
            "simulate",
            "--profile",
            "--repeat=2",
            "scenarios/guests/machine-stops.xml",
            "scenarios/guests/machine-moves.xml"));
    String time = " \\d+\\.\\d{6} s, reading \\d+\\.\\d{6} s\n";
    assertTrue(
        out.toString()
            .matches(
                "scenarios/guests/machine-stops.xml"
                    + time
                    + "scenarios/guests/machine-moves.xml"
                    + time
                    + "2 inputs"
                    + time),
        out.toString());
    assertEquals(
        64, run("simulate", "--profile", "--warm-up=-1", "scenarios/guests/machine-stops.xml"));
    assertTrue(err.toString().contains("found `-1`, expected --warm-up"), err.toString());
  }

  @Test
  void missingCommandIsAUsageError() {
    assertEquals(64, run());
    assertTrue(err.toString().contains("expected a command"), err.toString());
  }

  @Test
  void missingRulesFolderIsReportedWithoutStackTrace() {
    assertEquals(65, run("rules", "--rules", temp.resolve("none").toString()));
    assertEquals(
        "error: "
            + temp
            + "/none: found nothing, expected a directory with rules\nhint: specify the directory with `--rules`\n",
        err.toString());
  }

  @Test
  void mapsFailuresToExitCodes() {
    assertEquals(ExitCode.NO_INPUT, ExitCode.forFailure(new NoSuchFileException("x")));
    assertEquals(ExitCode.INPUT_OUTPUT, ExitCode.forFailure(new IOException("disk")));
    assertEquals(
        ExitCode.BAD_DATA,
        ExitCode.forFailure(new InputException(new InputProblem("x", 1, 1, "a", "b", null))));
    assertEquals(ExitCode.INTERNAL_ERROR, ExitCode.forFailure(new IllegalStateException()));
    assertEquals(ExitCode.INTERNAL_ERROR, ExitCode.forFailure(new OutOfMemoryError()));
  }

  @Test
  void internalErrorWritesStackTraceToCrashFile() throws IOException {
    Throwable failure = new IllegalStateException("broken", new IllegalArgumentException("deep"));
    assertEquals(70, ErrorReporter.report(failure, new PrintWriter(err)));
    assertTrue(err.toString().startsWith("error: internal error: "), err.toString());
    assertFalse(err.toString().contains("\tat "), err.toString());
    String text = takeCrashFileText();
    assertTrue(
        text.contains("java.lang.IllegalStateException\n    at dev.drover.cli.DroverTest"), text);
    assertTrue(text.contains("java.lang.IllegalArgumentException\n    at "), text);
  }

  @Test
  void crashFileHoldsNoMessagesAndOnlyTheOwnerReadsIt() throws IOException {
    ErrorReporter.report(
        new IllegalStateException("password=tiger", new IOException("passwd=lion")),
        new PrintWriter(err));
    Path file = crashFile();
    assertEquals(PosixFilePermissions.fromString("rw-------"), Files.getPosixFilePermissions(file));
    String text = takeCrashFileText();
    assertFalse(text.contains("tiger") || text.contains("lion"), text);
  }

  private Path crashFile() {
    Matcher file = Pattern.compile("details in (.*)\\)").matcher(err.toString());
    assertTrue(file.find(), err.toString());
    return Path.of(file.group(1));
  }

  private String takeCrashFileText() throws IOException {
    String text = Files.readString(crashFile());
    Files.delete(crashFile());
    return text;
  }

  private int run(String... args) {
    return Drover.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  @Test
  void examplesHaveAHeading() {
    StringWriter help = new StringWriter();
    Drover.run(new PrintWriter(help), new PrintWriter(help), "resource", "op", "add", "--help");
    assertThat(help.toString()).contains("\nExample:\n  drover resource op add");
    // The man pages are generated from the whole tree.
    CommandLine config = new CommandLine(new Drover()).getSubcommands().get("config");
    assertThat(config.getUsageMessage()).doesNotContain("Example");
    assertThat(config.getSubcommands().get("diff").getUsageMessage()).contains("\nExamples:\n");
  }
}
