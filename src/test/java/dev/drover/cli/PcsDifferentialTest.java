package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.configuration.ChangeOptions;
import dev.drover.cli.configuration.PacemakerArguments;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibReader;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;

/**
 * Runs the forms in {@code src/test/pcs/forms.txt} on a CIB and on a cluster file, and compares the
 * results with those recorded from {@code pcs}.
 */
@Execution(ExecutionMode.SAME_THREAD)
@Tag(TestLevel.SWEEPS)
class PcsDifferentialTest {
  /** A form, with the lines below it by their keywords. */
  private record Form(String text, Map<String, String> notes) {
    List<String> commands() {
      return List.of(text.split(" ; "));
    }
  }

  private record Output(int exitCode, String text) {}

  /** Commands that remove something by its name, and so fail when they are repeated. */
  private static final Pattern REMOVAL =
      Pattern.compile(
          "(resource|stonith|constraint( location| rule)?|resource defaults set) (delete|remove) .*"
              + "|resource (ungroup|group delete|op remove) \\S+|resource unclone \\S+-clone|stonith level delete \\d");

  /** Commands after which Drover keeps a resource in its place, and pcs moves it to the end. */
  private static final Pattern REGROUPING =
      Pattern.compile("resource (group|ungroup|clone|promotable|master|unclone) ");

  private final PcsRecording recording;
  private final String clusterFile;
  private final Configuration original;

  /** Shared, because creating the commands takes longer than running one. */
  private final CommandLine drover;

  @TempDir(factory = InMemory.class)
  private Path folder;

  /** Prefers a directory in memory, because each edit waits for the disk. */
  static final class InMemory implements TempDirFactory {
    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
        throws IOException {
      Path memory = Path.of("/dev/shm");
      return Files.isWritable(memory)
          ? Files.createTempDirectory(memory, "pcs")
          : Files.createTempDirectory("pcs");
    }
  }

  PcsDifferentialTest() throws Exception {
    recording = new PcsRecording();
    drover = new CommandLine(new Drover(), new RecordedAgents());
    original = read(recording.cib());
    clusterFile = ClusterFileWriter.writeSettings(original);
  }

  @TestFactory
  Stream<DynamicTest> eachFormAgreesOrIsListed() throws IOException {
    List<Form> forms = new ArrayList<>();
    for (String line : Files.readAllLines(PcsRecording.FOLDER.resolve("forms.txt"))) {
      if (line.startsWith(" ")) {
        String[] note = line.strip().split(": ", 2);
        assertThat(note[0]).isIn("refused", "pcs", "differs", "says");
        forms.get(forms.size() - 1).notes().put(note[0], note[1]);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        forms.add(new Form(line, new HashMap<>()));
      }
    }
    assertThat(forms).hasSizeGreaterThan(150);
    return forms.stream().map(form -> DynamicTest.dynamicTest(form.text(), () -> check(form)));
  }

  private void check(Form form) throws Exception {
    Path cib = Files.writeString(folder.resolve("cluster.xml"), recording.cib());
    Path yaml = Files.writeString(folder.resolve("cluster.yaml"), clusterFile);
    if (form.notes().containsKey("refused")) {
      checkRefusal(form, cib);
      checkRefusal(form, yaml);
      return;
    }
    String equivalent = form.notes().get("pcs");
    PcsRecording.Outcome own = recording.outcome(form.text());
    PcsRecording.Outcome outcome = equivalent == null ? own : recording.outcome(equivalent);
    Configuration byPcs = read(outcome.cib());
    ConfigurationMeaning meaning =
        new ConfigurationMeaning(chosenIds(form, byPcs), !REGROUPING.matcher(form.text()).find());
    List<String> expected = meaning.describe(byPcs);
    if (form.notes().containsKey("differs")) {
      assertNotEquals(expected, meaning.describe(read(own.cib())), form + ": no difference");
    } else if (equivalent != null) {
      assertFalse(
          own.isAccepted() && !expected.equals(meaning.describe(read(own.cib()))),
          form + ": pcs gives another result");
    }
    for (Path file : List.of(cib, yaml)) {
      StringBuilder output = new StringBuilder();
      for (String command : form.commands()) {
        Output result = run(command, file);
        assertEquals(0, result.exitCode(), () -> form + "\n" + result.text());
        output.append(result.text());
      }
      assertThat(output).as("%s", form).contains(form.notes().getOrDefault("says", ""));
      String text = Files.readString(file);
      // A cluster file stores unknown options with a prefix.
      List<String> actual = meaning.describe(read(text));
      if (file.equals(yaml)) {
        actual.replaceAll(line -> line.replaceAll("\\bx-", ""));
      }
      assertTrue(
          expected.equals(actual),
          () ->
              "%s on %s%npcs:    %s%ndrover: %s"
                  .formatted(
                      form,
                      file.getFileName(),
                      missing(expected, actual),
                      missing(actual, expected)));
      checkRepetition(form, file, text);
    }
  }

  private static List<String> missing(List<String> lines, List<String> others) {
    return lines.stream().filter(line -> !others.contains(line)).toList();
  }

  /** Returns the ids that users have chosen or seen. Drover generates other ones than pcs. */
  private Set<String> chosenIds(Form form, Configuration byPcs) {
    Set<String> chosen =
        Pattern.compile("(?:id=|location add )(\\S+)")
            .matcher(form.text())
            .results()
            .map(match -> match.group(1))
            .collect(Collectors.toCollection(HashSet::new));
    chosen.addAll(ids(original));
    return ids(byPcs).stream()
        .filter(id -> chosen.contains(id) || id.startsWith("cli-"))
        .collect(Collectors.toSet());
  }

  private static List<String> ids(Configuration configuration) {
    List<String> ids =
        new ArrayList<>(
            new Configuration.ConstraintsByType(
                    configuration.locations(),
                    configuration.colocations(),
                    configuration.orders(),
                    configuration.tickets())
                .ids());
    Stream.concat(
            configuration.resourceDefaults().stream(), configuration.operationDefaults().stream())
        .filter(set -> set.condition() != null)
        .map(SettingSet::id)
        .forEach(ids::add);
    return ids;
  }

  private void checkRefusal(Form form, Path file) throws IOException {
    String before = Files.readString(file);
    Output result = run(form.text(), file);
    assertThat(result.exitCode()).as("%s%n%s", form, result.text()).isIn(64, 65);
    assertThat(result.text())
        .as("%s", form)
        .contains(form.notes().get("refused"))
        .doesNotContain("as a cluster file");
    assertEquals(before, Files.readString(file), form::toString);
  }

  /** Repeats the last command, unless it sets a new lifetime. */
  private void checkRepetition(Form form, Path file, String before) throws IOException {
    String command = form.commands().get(form.commands().size() - 1);
    if (command.contains("lifetime=")) {
      return;
    }
    Output result = run(command + " --output-as=json", file);
    assertEquals(before, Files.readString(file), () -> form + ": the repetition is a change");
    assertThat(result.text()).as("%s repeated", form).contains("\"applied\" : false");
    if (!REMOVAL.matcher(command).matches()) {
      assertThat(result.text()).as("%s repeated", form).contains("nothing to change");
      assertEquals(0, result.exitCode(), form::toString);
    }
  }

  private Output run(String command, Path file) {
    String[] arguments = PacemakerArguments.normalize(("-f " + file + " " + command).split(" "));
    StringWriter text = new StringWriter();
    PrintWriter writer = new PrintWriter(text);
    int exitCode = Drover.execute(drover, writer, writer, arguments, 0);
    return new Output(exitCode, text.toString());
  }

  private final class RecordedAgents implements CommandLine.IFactory {
    @Override
    public <K> K create(Class<K> type) throws Exception {
      return type == ChangeOptions.class
          ? type.cast(new ChangeOptions(recording))
          : CommandLine.defaultFactory().create(type);
    }
  }

  private static Configuration read(String text) throws IOException, InputException {
    return (text.startsWith("<")
            ? CibReader.read(
                new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                "cluster.xml",
                warning -> {})
            : ClusterFileReader.read(text, "cluster.yaml"))
        .configuration()
        .withFileDefaults(null);
  }
}
