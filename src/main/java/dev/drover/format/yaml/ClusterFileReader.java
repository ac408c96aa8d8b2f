package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.Prose;
import dev.drover.format.configuration.ConfigurationBuilder;
import dev.drover.format.configuration.ConfigurationSize;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.ConstraintsByType;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads a cluster file. {@code docs/reference/files.md} describes the format. */
public final class ClusterFileReader {
  private static final List<String> LEVEL_KEYS =
      List.of("node", "pattern", "attribute", "value", "level", "devices");

  /** The keys of a cluster file, in their usual order. */
  public static final List<String> KEYS =
      List.of(
          "cluster",
          "options",
          "defaults",
          "nodes",
          "witnesses",
          "templates",
          "resources",
          "checks",
          "constraints",
          "fencing",
          "tags",
          "alerts",
          "start",
          "quorate",
          "tickets",
          "memory");

  private final ProblemCollector problems;
  private final KnownNames names;
  private final SettingReader settingReader;
  private List<ResourceConfig> templates = List.of();

  private ClusterFileReader(ProblemCollector problems) {
    this.problems = problems;
    this.names = new KnownNames(problems);
    this.settingReader = new SettingReader(problems);
  }

  /**
   * Reads a text.
   *
   * @param source the name of the text in problems
   * @throws InputException if the text is invalid; contains every problem found
   */
  public static ClusterState read(String text, String source) throws InputException {
    return read(text, new ProblemCollector(source));
  }

  /**
   * Reads a text, and reports the keys that have no effect.
   *
   * @throws InputException if the text is invalid; contains every problem found
   */
  public static ClusterState readNew(String text, String source, Consumer<InputProblem> onWarning)
      throws InputException {
    ProblemCollector problems = new ProblemCollector(source);
    ClusterState state = read(text, problems);
    problems.ignoredKeys().forEach(onWarning);
    return state;
  }

  private static ClusterState read(String text, ProblemCollector problems) throws InputException {
    ClusterState state = read(YamlTreeReader.parse(text, problems), problems, null);
    problems.throwIfAny();
    return state;
  }

  /**
   * Reads a text that a cluster has stored. What the first release accepted is only a warning.
   *
   * @throws InputException if the text is invalid for the first release, too
   */
  public static ClusterState readStored(
      String text, String source, Consumer<InputProblem> onWarning) throws InputException {
    ProblemCollector problems = ProblemCollector.forStoredText(source);
    ClusterState state = read(text, problems);
    problems.warnings().forEach(onWarning);
    problems.ignoredKeys().forEach(onWarning);
    return state;
  }

  /**
   * Checks a text that a command has changed. What the first release accepted is only a problem if
   * the text did not contain it before.
   *
   * @throws InputException if the text contains a new mistake
   */
  public static void rejectNewMistakes(String formerText, String text, String source)
      throws InputException {
    Set<String> formerMistakes = new HashSet<>();
    findMistakes(formerText, source).forEach(mistake -> formerMistakes.add(withoutLines(mistake)));
    List<InputProblem> mistakes = new ArrayList<>(findMistakes(text, source));
    mistakes.removeIf(mistake -> formerMistakes.contains(withoutLines(mistake)));
    if (!mistakes.isEmpty()) {
      throw new InputException(mistakes);
    }
  }

  /** Returns what a stored text may contain, but a new one must not. */
  private static List<InputProblem> findMistakes(String text, String source) throws InputException {
    ProblemCollector problems = ProblemCollector.forStoredText(source);
    read(text, problems);
    return problems.warnings();
  }

  /** Describes a mistake without numbers of lines, which change with the lines above it. */
  private static String withoutLines(InputProblem mistake) {
    return (mistake.found() + mistake.expected()).replaceAll("line \\d+", "");
  }

  /**
   * Reads the cluster below a YAML node. The result is valid only if no problem was found.
   *
   * @param start the initial state of all members, which overrides that in the file; null to keep
   *     it
   */
  public static ClusterState read(
      YamlNode node, ProblemCollector problems, @Nullable String start) {
    return new ClusterFileReader(problems).readCluster(node, start);
  }

  /** Reads the configuration below a YAML node, with its templates. */
  public static ConfigurationWithTemplates readWithTemplates(
      YamlNode node, ProblemCollector problems) {
    ClusterFileReader reader = new ClusterFileReader(problems);
    Configuration configuration = reader.readCluster(node, null).configuration();
    return new ConfigurationWithTemplates(configuration, reader.templates);
  }

  private ClusterState readCluster(YamlNode node, @Nullable String startOverride) {
    MapReader mapReader = MapReader.open(node, "a cluster", KEYS, problems);
    String start =
        Objects.requireNonNullElse(mapReader.oneOf("start", List.of("online", "unseen")), "online");
    NodeReader nodes = new NodeReader(problems, names);
    nodes.read(mapReader, startOverride == null ? start : startOverride);
    ConfigurationBuilder<TextPosition> builder =
        new ConfigurationBuilder<>(new MistakeReporter(problems));
    ResourceReader reader = new ResourceReader(problems, names, builder);
    templates = mapReader.items("templates").stream().map(reader::readTemplate).toList();

    List<YamlNode> items = new ArrayList<>(mapReader.items("resources"));
    if (mapReader.hasKey("checks")) {
      items.add(CheckSections.nodeClone(mapReader.requiredNode("checks")));
    }
    List<ResourceConfig> resources =
        items.stream().map(reader::read).filter(Objects::nonNull).toList();
    ConfigurationSize.check(resources);
    Map<String, List<String>> tags = readTags(mapReader);
    ConstraintsByType constraints =
        new ConstraintReader(problems, names, builder::locate).read(mapReader.items("constraints"));
    List<FencingLevel> levels = mapReader.items("fencing").stream().map(this::readLevel).toList();
    YamlNode defaults = Objects.requireNonNullElse(mapReader.node("defaults"), YamlNodes.map());
    MapReader defaultsReader =
        MapReader.open(defaults, "defaults", List.of("resource", "operation"), problems);
    Configuration configuration =
        new Configuration(
            readOptions(mapReader),
            nodes.configured(),
            resources,
            constraints.locations(),
            constraints.colocations(),
            constraints.orders(),
            constraints.tickets(),
            settingReader.readOptions(
                defaultsReader.node("resource"), "resource-defaults", OptionScope.RESOURCE),
            settingReader.readOptions(
                defaultsReader.node("operation"), "operation-defaults", OptionScope.OPERATION),
            levels,
            tags,
            new AlertReader(problems, settingReader).read(mapReader.items("alerts")),
            FileDefaults.ALWAYS);
    if (problems.problems().isEmpty()) {
      builder.check(configuration);
    }
    YamlNode past = mapReader.node("memory");
    ClusterMemory memory =
        past == null
            ? ClusterMemory.EMPTY
            : new MemoryReader(problems, names, configuration).read(past);
    boolean quorate = mapReader.booleanValue("quorate", true);
    String leader =
        nodes.reported().stream()
            .filter(state -> !state.remote() && state.hadDaemonOnline())
            .findFirst()
            .map(NodeState::id)
            .orElse(null);
    return new ClusterState(
        WitnessReader.read(mapReader, configuration, problems),
        new ReportedClusterStatus(quorate, leader, null, nodes.reported(), readTickets(mapReader))
            .withMemory(memory));
  }

  /** Reports mistakes that the first release accepted. */
  private static final class MistakeReporter
      implements ConfigurationBuilder.MistakeListener<TextPosition> {
    private final ProblemCollector problems;

    MistakeReporter(ProblemCollector problems) {
      this.problems = problems;
    }

    @Override
    public void add(@Nullable TextPosition position, String found, String expected) {
      problems.addUnlessStored(
          position == null ? TextPosition.START : position, found, expected, null);
    }

    @Override
    public int line(TextPosition position) {
      return position.line();
    }
  }

  /**
   * Reads the cluster options. The cluster name is one of them, but it is written at the top of the
   * file.
   */
  private List<SettingSet> readOptions(MapReader mapReader) {
    String name = mapReader.text("cluster");
    List<SettingSet> sets =
        new ArrayList<>(
            settingReader.readOptions(
                mapReader.node("options"), "cib-bootstrap-options", OptionScope.CLUSTER));
    if (name != null) {
      boolean isUnconditional = !sets.isEmpty() && sets.get(0).condition() == null;
      SettingSet first =
          isUnconditional
              ? sets.remove(0)
              : SettingSet.unconditional("cib-bootstrap-options", Map.of());
      Map<String, String> values = new LinkedHashMap<>(Map.of("cluster-name", name));
      values.putAll(first.values());
      sets.add(0, new SettingSet(first.id(), first.score(), null, values));
    }
    return List.copyOf(sets);
  }

  private Map<String, List<String>> readTags(MapReader mapReader) {
    YamlNode node = mapReader.node("tags");
    Map<String, List<String>> tags = new LinkedHashMap<>();
    if (node != null) {
      MapReader tagReader = MapReader.openWithAnyKeys(node, "tags", problems);
      tagReader
          .entries()
          .forEach((tag, field) -> {
            tagReader.checkName(tag, field.keyPosition());
            List<String> tagged = tagReader.names(tag, names::checkResourceOrNode);
            names.addTemplateOrTag(tag, field.keyPosition());
            tags.put(tag, tagged);
          });
    }
    return tags;
  }

  private List<TicketState> readTickets(MapReader mapReader) {
    YamlNode node = mapReader.node("tickets");
    if (node == null) {
      return List.of();
    }
    MapReader tagReader = MapReader.openWithAnyKeys(node, "tickets", problems);
    List<TicketState> tickets = new ArrayList<>();
    for (String name : tagReader.entries().keySet()) {
      String word = tagReader.oneOf(name, List.of("granted", "revoked", "standby"));
      boolean granted = word != null && !word.equals("revoked");
      tickets.add(
          new TicketState(name, granted, "standby".equals(word), granted ? 0 : -1, Map.of()));
    }
    return tickets;
  }

  /**
   * Reads the fencing levels of a cluster file. The devices of one level fence a node together; if
   * they fail, the next level is tried.
   */
  private FencingLevel readLevel(YamlNode level) {
    MapReader mapReader = MapReader.open(level, "a fencing level", LEVEL_KEYS, problems);
    List<String> targetKeys =
        List.of("node", "pattern", "attribute").stream().filter(mapReader::hasKey).toList();
    if (targetKeys.size() != 1) {
      problems.add(
          mapReader.position(),
          new Prose(targetKeys.size() + " targets"),
          "one of `node`, `pattern` and `attribute`");
    }
    String node = names.readNode(mapReader, "node");
    if (mapReader.hasKey("attribute") && !mapReader.hasKey("value")) {
      mapReader.addMissing("value");
    }
    mapReader.require("level");
    int index = mapReader.integer("level", 1, 9, 1);
    List<String> devices = mapReader.names("devices", names::checkFenceDevice);
    if (devices.isEmpty()) {
      mapReader.addMissing("devices");
    }

    String target = targetKeys.isEmpty() ? "nothing" : mapReader.requiredText(targetKeys.get(0));
    return new FencingLevel(
        "fencing-" + target.replaceAll("[^A-Za-z0-9_.-]", "_") + "-" + index,
        node,
        mapReader.text("pattern"),
        mapReader.text("attribute"),
        mapReader.text("value"),
        index,
        devices);
  }
}
