package dev.drover.simulator.reader;

import dev.drover.format.Prose;
import dev.drover.format.yaml.KnownNames;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.Expectation.NodeCondition;
import dev.drover.simulator.scenario.Expectation.ResourceCondition;
import dev.drover.simulator.scenario.ScenarioWarning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the expectations of a scenario step. One key of each map names the type of the expectation.
 */
final class ExpectationReader {
  /** The types of expectations, each with its additional keys. */
  static final Map<String, List<String>> EXPECTATION_KEYS =
      Map.ofEntries(
          Map.entry("runs", List.of("on", "role")),
          Map.entry("does-not-run", List.of("on", "role")),
          Map.entry("stopped", List.of()),
          Map.entry("runs-somewhere", List.of("role")),
          Map.entry("longest-downtime", List.of("of")),
          Map.entry("ready-for", List.of("on")),
          Map.entry("not-ready-for", List.of("on")),
          Map.entry("node", List.of("is", "seen-by")),
          Map.entry("resource", List.of("is")),
          Map.entry("failures", List.of("on", "count")),
          Map.entry("happens", List.of("after", "at-least", "within")),
          Map.entry("in-order", List.of()),
          Map.entry("never", List.of("after", "within")),
          Map.entry("never-active-twice", List.of()),
          Map.entry("never-promoted-twice", List.of()),
          Map.entry("never-signed-twice", List.of()),
          Map.entry("in-this-step", List.of()),
          Map.entry("unnoticed", List.of()),
          Map.entry("never-together", List.of("by")),
          Map.entry("at-most", List.of("of", "on")),
          Map.entry("because", List.of("says")),
          Map.entry("rules-about", List.of("mention")),
          Map.entry("finding", List.of("for")),
          Map.entry("no-finding", List.of("for", "from")),
          Map.entry("safety", List.of()),
          Map.entry("quorum", List.of("seen-by")));

  private final ProblemCollector problemCollector;
  private final KnownNames names;
  private final ActionPatternReader actionReader;

  ExpectationReader(ProblemCollector problemCollector, Configuration configuration) {
    this.problemCollector = problemCollector;
    this.names = KnownNames.of(configuration, problemCollector);
    this.actionReader = new ActionPatternReader(problemCollector, names);
  }

  List<Expectation> read(YamlNode node) {
    if (!(node instanceof YamlNode.Mapping map)) {
      problemCollector.add(node, "an expectation such as {runs: web, on: node1}");
      return List.of();
    }
    List<String> knownTypes = EXPECTATION_KEYS.keySet().stream().sorted().toList();
    String type =
        map.entries().keySet().stream()
            .filter(key -> EXPECTATION_KEYS.containsKey(key))
            .findFirst()
            .orElse("");
    if (type.isEmpty()) {
      problemCollector.addUnknownKind(
          node.position(), map.entries().keySet(), "an expectation", knownTypes);
      return List.of();
    }
    List<String> keys =
        Stream.concat(Stream.of(type), EXPECTATION_KEYS.getOrDefault(type, List.of()).stream())
            .toList();
    return read(MapReader.open(node, "the expectation " + type, keys, problemCollector), type);
  }

  private List<Expectation> read(MapReader mapReader, String type) {
    return switch (type) {
      case "runs", "does-not-run" -> readRuns(mapReader, type);
      case "stopped" -> readForEachResource(mapReader, type, Expectation.Stopped::new);
      case "runs-somewhere" -> {
        Role role = readActiveRole(mapReader);
        yield readForEachResource(
            mapReader, type, resource -> new Expectation.RunsSomewhere(resource, role));
      }
      case "longest-downtime" -> readLongestDowntime(mapReader, type);
      case "never-active-twice" ->
          readForEachResource(mapReader, type, Expectation.NeverActiveTwice::new);
      case "never-signed-twice" ->
          readForEachResource(mapReader, type, Expectation.NeverSignedTwice::new);
      case "never-promoted-twice" ->
          readForEachResource(mapReader, type, Expectation.NeverPromotedTwice::new);
      case "in-this-step" -> readInThisStep(mapReader.requiredNode(type));
      case "unnoticed" ->
          mapReader.texts(type).stream()
              .<Expectation>map(name -> new Expectation.FaultUnnoticed(name.value()))
              .toList();
      case "node" -> readNodeCondition(mapReader);
      case "resource" -> readResourceCondition(mapReader);
      case "ready-for", "not-ready-for" -> readReadiness(mapReader, type);
      case "failures" -> readFailureCount(mapReader);
      case "happens" -> readActions(mapReader);
      case "in-order" ->
          List.of(new Expectation.ActionsInOrder(actionReader.read(mapReader.texts(type))));
      case "never" -> readForbiddenActions(mapReader);
      case "never-together" -> readNeverTogether(mapReader);
      case "at-most" -> readLimit(mapReader);
      case "because" -> readReason(mapReader);
      case "rules-about" ->
          List.of(
              new Expectation.RulesMention(
                  mapReader.name(type, names::checkResourceOrNode),
                  mapReader.requiredText("mention")));
      case "safety" ->
          mapReader.oneOf(type, List.of("strict")) == null
              ? List.of()
              : List.of(new Expectation.StrictSafety());
      case "finding", "no-finding" -> readFindings(mapReader, type);
      default ->
          List.of(
              new Expectation.HasQuorum(
                  "held".equals(mapReader.oneOf("quorum", List.of("held", "lost"))),
                  names.readNode(mapReader, "seen-by")));
    };
  }

  private List<Expectation> readForEachResource(
      MapReader mapReader, String key, Function<String, Expectation> factory) {
    return mapReader.names(key, names::checkResource).stream().map(factory).toList();
  }

  private List<Expectation> readInThisStep(YamlNode node) {
    List<Expectation> expectations = new ArrayList<>();
    for (Expectation each : read(node)) {
      if (each instanceof Expectation.Invariant invariant) {
        expectations.add(new Expectation.InThisStep(invariant));
      } else {
        problemCollector.add(
            node.position(),
            each.description(),
            "one of `never-active-twice`, `never-together`, `at-most` and `safety`");
      }
    }
    return expectations;
  }

  private List<Expectation> readRuns(MapReader mapReader, String type) {
    List<String> on = mapReader.names("on", names::checkNode);
    if (on.isEmpty()) {
      mapReader.addMissing("on");
    }
    if (type.equals("does-not-run")) {
      Role role = readActiveRole(mapReader);
      return readForEachResource(
          mapReader, type, resource -> new Expectation.DoesNotRun(resource, on, role));
    }
    Role role = mapReader.role("role");
    return readForEachResource(
        mapReader, "runs", resource -> new Expectation.Runs(resource, on, role));
  }

  private @Nullable Role readActiveRole(MapReader mapReader) {
    Role role = mapReader.role("role");
    if (role == Role.STOPPED) {
      problemCollector.add(mapReader.requiredNode("role"), "one of Started, Promoted, Unpromoted");
    }
    return role;
  }

  private List<Expectation> readLongestDowntime(MapReader mapReader, String type) {
    mapReader.requiredText(type);
    Duration limit = Objects.requireNonNullElse(mapReader.duration(type), Duration.ZERO);
    List<Expectation> expectations =
        readForEachResource(
            mapReader, "of", resource -> new Expectation.LongestDowntime(resource, limit));
    if (expectations.isEmpty()) {
      mapReader.addMissing("of");
    }
    return expectations;
  }

  private List<Expectation> readNodeCondition(MapReader mapReader) {
    List<String> nodes = mapReader.names("node", names::checkNode);
    NodeCondition condition =
        readCondition(mapReader, NodeCondition.values(), NodeCondition::label);
    String seenBy = names.readNode(mapReader, "seen-by");
    return nodes.stream()
        .<Expectation>map(n -> new Expectation.NodeIs(n, condition, seenBy))
        .toList();
  }

  private List<Expectation> readResourceCondition(MapReader mapReader) {
    ResourceCondition condition =
        readCondition(mapReader, ResourceCondition.values(), ResourceCondition::label);
    return readForEachResource(
        mapReader, "resource", resource -> new Expectation.ResourceIs(resource, condition));
  }

  /** Reads the value of {@code is}. After a problem, the first condition stands in for it. */
  private static <T> T readCondition(
      MapReader mapReader, T[] conditions, Function<T, String> label) {
    mapReader.requiredText("is");
    List<String> labels = Arrays.stream(conditions).map(label).toList();
    String word = mapReader.oneOf("is", labels);
    return conditions[word == null ? 0 : labels.indexOf(word)];
  }

  private List<Expectation> readReadiness(MapReader mapReader, String type) {
    mapReader.requiredText("on");
    String on = Objects.requireNonNullElse(names.readNode(mapReader, "on"), "");
    return readForEachResource(
        mapReader,
        type,
        resource -> new Expectation.ReadyFor(resource, on, type.equals("ready-for")));
  }

  private List<Expectation> readFailureCount(MapReader mapReader) {
    mapReader.requiredText("on");
    String on = Objects.requireNonNullElse(names.readNode(mapReader, "on"), "");
    mapReader.requiredText("count");
    int count = mapReader.integer("count", 0, 1_000_000, 0);
    return readForEachResource(
        mapReader, "failures", resource -> new Expectation.FailureCount(resource, on, count));
  }

  private List<Expectation> readActions(MapReader mapReader) {
    boolean isTimed = mapReader.entries().size() > 1;
    if (!isTimed
        && mapReader.node("happens") instanceof YamlNode.Scalar text
        && text.value().equals("nothing")) {
      return List.of(new Expectation.NoAction());
    }
    ActionPattern after = readOrigin(mapReader);
    Duration atLeast = mapReader.duration("at-least");
    Duration within = mapReader.duration("within");
    if (atLeast != null && within != null && atLeast.compareTo(within) > 0) {
      problemCollector.add(
          mapReader.requiredNode("within"), "a time that is not shorter than `at-least`");
    }
    return actionReader.read(mapReader.texts("happens")).stream()
        .<Expectation>map(action ->
            isTimed
                ? new Expectation.ActionDoneInTime(action, after, atLeast, within)
                : new Expectation.ActionDone(action))
        .toList();
  }

  private List<Expectation> readForbiddenActions(MapReader mapReader) {
    ActionPattern after = readOrigin(mapReader);
    Duration within = mapReader.duration("within");
    if (mapReader.hasKey("after") && !mapReader.hasKey("within")) {
      mapReader.addMissing("within");
    }
    return actionReader.read(mapReader.texts("never")).stream()
        .<Expectation>map(action ->
            within == null
                ? new Expectation.ActionNotDone(action)
                : new Expectation.ActionNotDoneWithin(action, after, within))
        .toList();
  }

  /** Reads the action from whose end a time counts. */
  private @Nullable ActionPattern readOrigin(MapReader mapReader) {
    String text = mapReader.text("after");
    return text == null
        ? null
        : actionReader.read(new YamlNode.Scalar(text, mapReader.valuePosition("after")));
  }

  private List<Expectation> readNeverTogether(MapReader mapReader) {
    List<String> pair = mapReader.names("never-together", names::checkResource);
    if (pair.size() != 2) {
      mapReader.reject("never-together", new Prose(pair.size() + " names"), "two resources");
      return List.of();
    }
    return List.of(new Expectation.NeverTogether(pair.get(0), pair.get(1), mapReader.text("by")));
  }

  private List<Expectation> readLimit(MapReader mapReader) {
    List<String> resources = mapReader.names("of", names::checkResource);
    return List.of(
        new Expectation.AtMostOnNode(
            mapReader.integer("at-most", 0, 1_000_000, 0),
            resources,
            names.readNode(mapReader, "on")));
  }

  private List<Expectation> readFindings(MapReader mapReader, String type) {
    boolean isLimited = mapReader.oneOf("from", List.of("configuration")) != null;
    String subject = mapReader.text("for");
    if (subject != null) {
      names.checkResourceOrNode(subject, mapReader.valuePosition("for"));
    }
    return mapReader.texts(type).stream()
        .<Expectation>map(check ->
            new Expectation.FindingReported(
                check.value(), subject, type.equals("finding"), isLimited))
        .toList();
  }

  /** Reads an expected reason, whose subject is an action, a resource or a node. */
  private List<Expectation> readReason(MapReader mapReader) {
    String subject = mapReader.requiredText("because");
    TextPosition textPosition = mapReader.valuePosition("because");
    if (subject.contains(" ")) {
      ActionPattern actionPattern = actionReader.read(new YamlNode.Scalar(subject, textPosition));
      subject = actionPattern == null ? subject : actionPattern.description();
    } else {
      names.checkResourceOrNode(InstanceName.primitiveOf(subject), textPosition);
    }
    return List.of(new Expectation.ReasonGiven(subject, mapReader.requiredText("says")));
  }

  /** Returns the parts of the expectations read so far that have no effect. */
  List<ScenarioWarning> warnings() {
    return actionReader.warnings();
  }
}
