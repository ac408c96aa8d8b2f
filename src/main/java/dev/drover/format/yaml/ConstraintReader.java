package dev.drover.format.yaml;

import dev.drover.format.Prose;
import dev.drover.format.configuration.ConstraintWords;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.Score;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration.ConstraintsByType;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.TicketConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the constraints of a cluster file. The first known key determines the type of a constraint.
 */
public final class ConstraintReader {
  private static final List<String> CONSTRAINT_KEYS =
      List.of(
          "locate",
          "locate-pattern",
          "locate-sets",
          "colocate",
          "colocate-sets",
          "order",
          "order-sets",
          "ticket");

  private final ProblemCollector problems;
  private final KnownNames names;
  private final ConditionReader conditionReader;
  private final ResourceSetReader resourceSetReader;
  private final BiConsumer<OrderConstraint, TextPosition> onOrder;

  private final List<LocationConstraint> locations = new ArrayList<>();
  private final List<ColocationConstraint> colocations = new ArrayList<>();
  private final List<OrderConstraint> orders = new ArrayList<>();
  private final List<TicketConstraint> tickets = new ArrayList<>();

  public ConstraintReader(ProblemCollector problems, KnownNames names) {
    this(problems, names, (order, position) -> {});
  }

  /**
   * Creates a reader.
   *
   * @param onOrder receives each order with its position
   */
  ConstraintReader(
      ProblemCollector problems,
      KnownNames names,
      BiConsumer<OrderConstraint, TextPosition> onOrder) {
    this.problems = problems;
    this.onOrder = onOrder;
    this.names = names;
    this.conditionReader = new ConditionReader(problems);
    this.resourceSetReader = new ResourceSetReader(problems, names);
  }

  public ConstraintsByType read(List<YamlNode> nodes) {
    nodes.forEach(this::readConstraint);
    return new ConstraintsByType(
        List.copyOf(locations),
        List.copyOf(colocations),
        List.copyOf(orders),
        List.copyOf(tickets));
  }

  private void readConstraint(YamlNode node) {
    if (!(node instanceof YamlNode.Mapping map)) {
      problems.add(node, "a constraint such as {colocate: web, with: ip, score: INFINITY}");
      return;
    }
    String constraintKey =
        CONSTRAINT_KEYS.stream().filter(map.entries()::containsKey).findFirst().orElse("");
    switch (constraintKey) {
      case "locate", "locate-pattern", "locate-sets" ->
          locations.add(readLocation(node, constraintKey));
      case "colocate", "colocate-sets" -> colocations.add(readColocation(node, constraintKey));
      case "order", "order-sets" -> {
        OrderConstraint order = readOrder(node, constraintKey);
        onOrder.accept(order, node.position());
        orders.add(order);
      }
      case "ticket" -> tickets.add(readTicket(node));
      default ->
          problems.addUnknownKind(
              node.position(), map.entries().keySet(), "a constraint", CONSTRAINT_KEYS);
    }
  }

  private String readId(MapReader mapReader, String preferredId) {
    if (!mapReader.hasKey("id")) {
      return names.addConstraint(preferredId);
    }
    String id = mapReader.newName("id");
    names.addConstraint(id, mapReader.valuePosition("id"));
    return id;
  }

  private String readResource(MapReader mapReader, String key) {
    return mapReader.name(key, names::checkConstraintTarget);
  }

  private LocationConstraint readLocation(YamlNode node, String constraintKey) {
    MapReader mapReader =
        MapReader.open(
            node,
            "a location constraint",
            List.of(
                constraintKey,
                "id",
                "on",
                "score",
                "score-attribute",
                "where",
                "rules",
                "role",
                "discovery"),
            problems);
    String resource =
        constraintKey.equals("locate") ? readResource(mapReader, constraintKey) : null;
    String pattern =
        constraintKey.equals("locate-pattern") ? readPattern(mapReader, constraintKey) : null;
    String where = names.readNode(mapReader, "on");
    String id = readId(mapReader, DefaultConstraintNames.location(resource, pattern, where));
    List<ResourceSet> resources =
        constraintKey.equals("locate-sets")
            ? resourceSetReader.read(id, mapReader.items(constraintKey))
            : List.of();
    if (Stream.of("on", "where", "rules").filter(mapReader::hasKey).count() != 1) {
      mapReader.reject(
          constraintKey,
          resource == null ? constraintKey : resource,
          "one of `on`, `where` and `rules`");
    }
    Score score = mapReader.score("score");
    if (!mapReader.hasKey("score") && mapReader.hasKey("on")) {
      mapReader.addMissing("score");
    }
    warnIfIgnored(mapReader, "score", "rules", "remove it; each rule has its own score");
    warnIfIgnored(mapReader, "score-attribute", "rules", "remove it; each rule has its own score");
    warnIfIgnored(
        mapReader, "score-attribute", "on", "remove it, or replace `on` and `score` by `where`");
    return new LocationConstraint(
        id,
        resource,
        pattern,
        resources,
        mapReader.role("role"),
        where,
        where == null ? null : score,
        readRules(mapReader, id),
        mapReader.oneOf("discovery", ConstraintWords.DISCOVERY_MODES));
  }

  /** Warns of a key that has no effect beside another one. */
  private void warnIfIgnored(MapReader mapReader, String key, String otherKey, String suggestion) {
    YamlNode.Entry entry = mapReader.entries().get(key);
    if (entry != null && mapReader.hasKey(otherKey)) {
      String expected = "no such key beside `%s`, where it has no effect".formatted(otherKey);
      problems.addIgnoredKey(entry.keyPosition(), key, expected, suggestion);
    }
  }

  private @Nullable String readPattern(MapReader mapReader, String key) {
    String text = mapReader.requiredText(key);
    try {
      Pattern.compile(text.startsWith("!") ? text.substring(1) : text);
    } catch (PatternSyntaxException e) {
      mapReader.reject(key, text, "a regular expression");
    }
    return text;
  }

  private List<LocationRule> readRules(MapReader mapReader, String id) {
    if (mapReader.hasKey("where")) {
      return List.of(readRule(mapReader, id + "-rule"));
    }
    List<LocationRule> rules = new ArrayList<>();
    for (YamlNode each : mapReader.items("rules")) {
      MapReader rule =
          MapReader.open(
              each, "a rule", List.of("where", "score", "score-attribute", "role"), problems);
      rules.add(readRule(rule, id + "-rule" + (rules.isEmpty() ? "" : "-" + (rules.size() + 1))));
    }
    return rules;
  }

  private LocationRule readRule(MapReader mapReader, String id) {
    Score score = mapReader.score("score");
    String attribute = mapReader.text("score-attribute");
    if (mapReader.hasKey("score") == mapReader.hasKey("score-attribute")) {
      problems.add(
          mapReader.position(), new Prose("a rule"), "either `score` or `score-attribute` in it");
    }
    return new LocationRule(
        id,
        score,
        attribute,
        mapReader.role("role"),
        conditionReader.read(mapReader.requiredNode("where")));
  }

  private ColocationConstraint readColocation(YamlNode node, String constraintKey) {
    boolean hasTwoResources = constraintKey.equals("colocate");
    List<String> keys =
        new ArrayList<>(List.of(constraintKey, "id", "score", "node-attribute", "influence"));
    if (hasTwoResources) {
      keys.addAll(List.of("with", "role", "with-role"));
    }
    MapReader mapReader = MapReader.open(node, "a colocation constraint", keys, problems);
    String dependent = hasTwoResources ? readResource(mapReader, constraintKey) : null;
    String primary = hasTwoResources ? readResource(mapReader, "with") : null;
    mapReader.require("score");
    String id = readId(mapReader, DefaultConstraintNames.colocation(dependent, primary));
    return new ColocationConstraint(
        id,
        dependent,
        mapReader.role("role"),
        primary,
        mapReader.role("with-role"),
        mapReader.text("node-attribute"),
        Objects.requireNonNullElse(mapReader.score("score"), Score.ZERO),
        mapReader.booleanValue("influence"),
        hasTwoResources ? List.of() : resourceSetReader.read(id, mapReader.items(constraintKey)));
  }

  /**
   * An action of an order constraint, written {@code stop web}, or only {@code web} for the default
   * of {@link OrderConstraint}.
   */
  private record ActionOfResource(@Nullable String action, String resource) {}

  private ActionOfResource readAction(YamlNode.Scalar text) {
    String[] words = text.value().trim().split("\\s+");
    String resource = words[words.length - 1];
    if (words.length > 2) {
      problems.add(text.position(), text.value(), "one action, such as `start web`");
      return new ActionOfResource(null, resource);
    }
    names.checkConstraintTarget(resource, text.position());
    if (words.length == 1) {
      return new ActionOfResource(null, resource);
    }
    if (!ConstraintWords.ACTIONS.contains(words[0])) {
      problems.addUnknownWord(
          text.position(),
          words[0],
          "one of " + String.join(", ", ConstraintWords.ACTIONS),
          ConstraintWords.ACTIONS);
    }
    return new ActionOfResource(words[0], resource);
  }

  private OrderConstraint readOrder(YamlNode node, String constraintKey) {
    MapReader mapReader =
        MapReader.open(
            node,
            "an order constraint",
            List.of(constraintKey, "id", "kind", "symmetrical", "require-all"),
            problems);
    List<ActionOfResource> actions = List.of();
    if (constraintKey.equals("order")) {
      List<YamlNode.Scalar> texts = mapReader.texts(constraintKey);
      if (texts.size() == 2) {
        actions = texts.stream().map(this::readAction).toList();
      } else {
        mapReader.reject(
            constraintKey,
            mapReader.node(constraintKey) instanceof YamlNode.Scalar text
                ? text.displayText()
                : new Prose(texts.size() + " actions"),
            "a list of two actions, such as [start db, start web]");
        actions = List.of(new ActionOfResource(null, ""), new ActionOfResource(null, ""));
      }
    }
    ActionOfResource first = actions.isEmpty() ? null : actions.get(0);
    ActionOfResource then = actions.isEmpty() ? null : actions.get(1);
    String firstResource = first == null ? null : first.resource();
    String firstAction = first == null ? null : first.action();
    String thenResource = then == null ? null : then.resource();
    String thenAction = then == null ? null : then.action();
    String id =
        readId(
            mapReader,
            DefaultConstraintNames.order(firstAction, firstResource, thenAction, thenResource));
    return new OrderConstraint(
        id,
        firstResource,
        firstAction,
        thenResource,
        thenAction,
        mapReader.oneOf("kind", ConstraintWords.ORDER_KINDS),
        mapReader.booleanValue("symmetrical"),
        mapReader.booleanValue("require-all"),
        first == null ? resourceSetReader.read(id, mapReader.items(constraintKey)) : List.of());
  }

  private TicketConstraint readTicket(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node,
            "a ticket constraint",
            List.of("ticket", "id", "resource", "sets", "role", "loss-policy"),
            problems);
    String ticket = mapReader.newName("ticket");
    if (mapReader.hasKey("resource") == mapReader.hasKey("sets")) {
      mapReader.reject("ticket", ticket, "either `resource` or `sets`");
    }
    String resource = mapReader.hasKey("resource") ? readResource(mapReader, "resource") : null;
    String id = readId(mapReader, DefaultConstraintNames.ticket(resource, ticket));
    return new TicketConstraint(
        id,
        resource,
        mapReader.role("role"),
        ticket,
        mapReader.oneOf("loss-policy", ConstraintWords.LOSS_POLICIES),
        resourceSetReader.read(id, mapReader.items("sets")));
  }
}
