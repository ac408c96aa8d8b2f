package dev.drover.simulator.reader;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.InputFile;
import dev.drover.format.cib.CibReader;
import dev.drover.format.foreign.ForeignFormat;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.WitnessReader;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.InitialStatus;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.Scenario.StepLines;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a scenario file and the cluster file it names. {@code docs/reference/test-steps.md}
 * describes the format.
 */
public final class ScenarioReader {
  /** A time with an offset such as {@code Z}, {@code +02}, {@code +0200} or {@code +02:00}. */
  private static final DateTimeFormatter CLOCK_FORMAT =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .appendPattern("[ ][XXXXX][XXXX][X]")
          .toFormatter(Locale.ROOT)
          .withResolverStyle(ResolverStyle.STRICT);

  private static final List<String> KEYS =
      List.of(
          "scenario",
          "about",
          "tags",
          "cluster",
          "start",
          "witnesses",
          "quorum",
          "clock",
          "remote-nodes",
          "always",
          "steps");

  /** The start time of a scenario without the key {@code clock}. */
  public static final Instant DEFAULT_START_TIME = Instant.parse("2026-01-01T00:00:00Z");

  private final ProblemCollector problemCollector;
  private final Path folder;
  private final Consumer<InputProblem> onWarning;

  private ScenarioReader(
      ProblemCollector problemCollector, Path folder, Consumer<InputProblem> onWarning) {
    this.problemCollector = problemCollector;
    this.folder = folder;
    this.onWarning = onWarning;
  }

  /**
   * Reads the text of a scenario.
   *
   * @param source the name of the text in problem reports
   * @param folder the directory that contains the cluster file
   * @throws InputException if the scenario or its cluster file is invalid; contains all problems
   */
  public static Scenario read(String text, String source, Path folder) throws InputException {
    return read(text, source, folder, warning -> {});
  }

  /**
   * Reads the text of a scenario.
   *
   * @param source the name of the text in problem reports
   * @param folder the directory that contains the cluster file
   * @param onWarning receives the parts of a CIB that have no effect
   * @throws InputException if the scenario or its cluster file is invalid; contains all problems
   */
  public static Scenario read(
      String text, String source, Path folder, Consumer<InputProblem> onWarning)
      throws InputException {
    ProblemCollector problemCollector = new ProblemCollector(source);
    YamlNode root = YamlTreeReader.parse(text, problemCollector);
    return new ScenarioReader(problemCollector, folder, onWarning).readScenario(root, null);
  }

  /**
   * Reads a scenario that was translated from another notation.
   *
   * @param name the name, which may be a sentence
   * @param onWarning receives the parts of a CIB that have no effect
   * @throws InputException if the scenario or its cluster file is invalid; contains all problems
   */
  static Scenario read(
      YamlNode scenario,
      String name,
      ProblemCollector problemCollector,
      Consumer<InputProblem> onWarning)
      throws InputException {
    return new ScenarioReader(problemCollector, Path.of(""), onWarning)
        .readScenario(scenario, name);
  }

  /**
   * Returns whether a text describes a scenario, not a cluster.
   *
   * @throws InputException if the text is not valid YAML
   */
  public static boolean isScenario(String text, String source) throws InputException {
    return YamlTreeReader.parse(text, new ProblemCollector(source)) instanceof YamlNode.Mapping map
        && (map.entries().containsKey("scenario") || map.entries().containsKey("steps"));
  }

  /**
   * Returns the cluster file that a scenario names; empty for a scenario that contains a cluster,
   * and for a cluster file.
   *
   * @throws InputException if the text is not valid YAML
   */
  public static Optional<Path> findClusterFile(String text, Path file) throws InputException {
    return isScenario(text, file.toString())
            && YamlTreeReader.parse(text, new ProblemCollector(file.toString()))
                instanceof YamlNode.Mapping scenario
        ? Optional.ofNullable(YamlNodes.getText(scenario, "cluster")).map(file::resolveSibling)
        : Optional.empty();
  }

  private Scenario readScenario(YamlNode node, @Nullable String name) throws InputException {
    MapReader mapReader = MapReader.open(node, "a scenario", KEYS, problemCollector);
    String start = mapReader.oneOf("start", List.of("online", "unseen"));
    ClusterState given = readCluster(mapReader.requiredNode("cluster"), start);
    // Names in steps can only be checked against a valid cluster.
    problemCollector.throwIfAny();
    ClusterState cluster =
        new ClusterState(
            WitnessReader.read(mapReader, given.configuration(), problemCollector), given.status());
    ScenarioEventReader events = new ScenarioEventReader(problemCollector, cluster.configuration());
    ExpectationReader expectations =
        new ExpectationReader(problemCollector, cluster.configuration());
    Map<Expectation, Integer> permanentLines = new HashMap<>();
    List<Expectation> permanentExpectations =
        readExpectations(mapReader.items("always"), expectations, permanentLines);
    List<Step> steps = new ArrayList<>();
    for (YamlNode each : mapReader.items("steps")) {
      steps.add(readStep(each, events, expectations, permanentLines));
    }
    if (steps.isEmpty()) {
      mapReader.addMissing("steps");
    }
    Scenario scenario =
        new Scenario(
            name == null ? mapReader.newName("scenario") : name,
            // A folded text contains the blanks at the ends of its lines.
            Objects.requireNonNullElse(mapReader.text("about"), "").strip().replaceAll(" +", " "),
            cluster,
            readQuorumRule(mapReader, cluster),
            readStartTime(mapReader),
            permanentExpectations,
            List.copyOf(steps),
            new Scenario.Origin(
                node.position().line(),
                node.position().line(),
                readTags(mapReader),
                mapReader.node("cluster") instanceof YamlNode.Scalar file
                    ? folder.resolve(file.value()).toString()
                    : null,
                Stream.concat(events.warnings().stream(), expectations.warnings().stream())
                    .toList()),
            mapReader.oneOf("remote-nodes", List.of("connections")) != null);
    problemCollector.throwIfAny();
    return scenario;
  }

  /**
   * Reads expectations.
   *
   * @param lines receives the line of each expectation
   */
  private static List<Expectation> readExpectations(
      List<YamlNode> nodes, ExpectationReader reader, Map<Expectation, Integer> lines) {
    List<Expectation> expectations = new ArrayList<>();
    for (YamlNode each : nodes) {
      List<Expectation> read = reader.read(each);
      read.forEach(expectation -> lines.put(expectation, each.position().line()));
      expectations.addAll(read);
    }
    return List.copyOf(expectations);
  }

  private ClusterState readCluster(YamlNode node, @Nullable String start) throws InputException {
    if (!(node instanceof YamlNode.Scalar fileName)) {
      return ClusterFileReader.read(node, problemCollector, start);
    }
    Path path = folder.resolve(fileName.value());
    try {
      return readClusterFile(path, start);
    } catch (InputException e) {
      List<InputProblem> problems = new ArrayList<>(e.problems());
      problemCollector.add(node, "the path of a valid cluster file");
      problems.addAll(problemCollector.problems());
      throw new InputException(problems);
    } catch (IOException e) {
      throw problemCollector.stopWith(node.position(), path.toString(), "a file that can be read");
    }
  }

  private ClusterState readClusterFile(Path path, @Nullable String start)
      throws IOException, InputException {
    ProblemCollector clusterFileProblems = new ProblemCollector(path.toString());
    try (InputFile file = InputFile.open(path)) {
      if (file.isXml()) {
        return withStart(CibReader.readNew(file.content(), file.name(), onWarning), start);
      }
      String text = YamlTreeReader.load(file.content(), clusterFileProblems);
      ForeignFormat.reject(text, file.name(), "a cluster file or a CIB");
      YamlNode root = YamlTreeReader.parse(text, clusterFileProblems);
      ClusterState state = ClusterFileReader.read(root, clusterFileProblems, start);
      clusterFileProblems.throwIfAny();
      return state;
    } catch (NoSuchFileException missing) {
      throw clusterFileProblems.stopWith(TextPosition.START, path.toString(), "a file");
    }
  }

  /** Replaces the recorded status of a CIB if the scenario says how the cluster starts. */
  private static ClusterState withStart(ClusterState cib, @Nullable String start) {
    if (start == null) {
      return cib;
    }
    return start.equals("online") ? InitialStatus.allOnline(cib) : InitialStatus.unseen(cib);
  }

  private Step readStep(
      YamlNode node,
      ScenarioEventReader events,
      ExpectationReader expectations,
      Map<Expectation, Integer> permanentLines) {
    MapReader mapReader =
        MapReader.open(node, "a step", List.of("step", "when", "then"), problemCollector);
    List<ScenarioEvent> stepEvents = new ArrayList<>();
    Map<ScenarioEvent, Integer> eventLines = new HashMap<>();
    for (YamlNode each : readOneOrMore(mapReader, "when")) {
      List<ScenarioEvent> read = events.read(each);
      addLines(read, each.position().line(), eventLines);
      stepEvents.addAll(read);
    }
    Map<Expectation, Integer> lines = new HashMap<>(permanentLines);
    List<Expectation> stepExpectations =
        readExpectations(readOneOrMore(mapReader, "then"), expectations, lines);
    return new Step(
        mapReader.text("step"),
        List.copyOf(stepEvents),
        stepExpectations,
        new StepLines(node.position().line(), lines, eventLines));
  }

  private static void addLines(
      List<ScenarioEvent> events, int line, Map<ScenarioEvent, Integer> lines) {
    for (ScenarioEvent event : events) {
      lines.put(event, line);
      if (event instanceof ScenarioEvent.During during) {
        addLines(during.events(), line, lines);
      }
    }
  }

  private static List<YamlNode> readOneOrMore(MapReader mapReader, String key) {
    return mapReader.node(key) instanceof YamlNode.Mapping one
        ? List.of(one)
        : mapReader.items(key);
  }

  /** Reads tags, whose {@code @} may be left out because YAML needs quotes for it. */
  private List<String> readTags(MapReader mapReader) {
    List<String> tags = new ArrayList<>();
    for (YamlNode.Scalar tag : mapReader.texts("tags")) {
      if (!tag.value().matches("@?[^@,\\s\\p{Z}\\p{Cf}]+")) {
        problemCollector.add(tag, "one tag, or a list such as `[slow, fencing]`");
      }
      tags.add(tag.value().startsWith("@") ? tag.value() : "@" + tag.value());
    }
    return List.copyOf(tags);
  }

  private QuorumRule readQuorumRule(MapReader mapReader, ClusterState cluster) {
    String word = mapReader.oneOf("quorum", List.of("majority", "two-node", "given"));
    QuorumRule usual = QuorumRule.defaultFor(cluster.configuration());
    if (word != null) {
      return switch (word) {
        case "majority" -> QuorumRule.MAJORITY;
        case "two-node" -> usual == QuorumRule.PAIR ? usual : QuorumRule.TWO_NODE;
        default -> QuorumRule.AS_REPORTED;
      };
    }
    return usual;
  }

  private Instant readStartTime(MapReader mapReader) {
    String text = mapReader.text("clock");
    if (text == null) {
      return DEFAULT_START_TIME;
    }
    try {
      return OffsetDateTime.parse(text.replaceFirst(" ", "T"), CLOCK_FORMAT).toInstant();
    } catch (DateTimeException e) {
      mapReader.reject("clock", text, "a time such as 2026-01-31T12:00:00Z");
      return DEFAULT_START_TIME;
    }
  }
}
