package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.configuration.ConstraintWords;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.Score;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.TicketConstraint;
import dev.drover.model.fact.ValueParser;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the constraints of a CIB. */
final class ConstraintReader {
  private final CibDocument document;
  private final ConditionReader conditionReader;

  /** The names of all resources, templates and tags. */
  private final Set<String> constraintTargets;

  /** The names of all bundles. */
  private final Set<String> bundles;

  ConstraintReader(
      CibDocument document,
      ConditionReader conditionReader,
      Set<String> constraintTargets,
      Set<String> bundles) {
    this.document = document;
    this.conditionReader = conditionReader;
    this.constraintTargets = constraintTargets;
    this.bundles = bundles;
  }

  LocationConstraint readLocation(XmlElement element) throws InputException {
    List<LocationRule> locationRules = new ArrayList<>();
    for (XmlElement rule : document.resolvedChildren(element, "rule")) {
      locationRules.add(readRule(rule));
    }
    LocationConstraint location =
        new LocationConstraint(
            document.requiredAttribute(element, "id"),
            readResource(element, "rsc"),
            element.get("rsc-pattern"),
            readResourceSets(element),
            document.role(element, "role"),
            element.get("node"),
            document.score(element, "score"),
            locationRules,
            document.word(element, "resource-discovery", ConstraintWords.DISCOVERY_MODES));
    if (location.resource() == null && location.pattern() == null && location.sets().isEmpty()) {
      document.addProblem(
          element, element.toString(), "one of `rsc`, `rsc-pattern` and <resource_set>", null);
    }
    return withLifetime(location, readLifetimeConditions(element));
  }

  private LocationRule readRule(XmlElement rule) throws InputException {
    String attribute = rule.get("score-attribute");
    Score score = document.score(rule, "score");
    if (attribute == null && score == null && rule.get("score") == null) {
      document.addProblem(rule, rule.toString(), "an attribute `score` or `score-attribute`", null);
    }
    return new LocationRule(
        rule.id(),
        attribute == null ? score : null,
        attribute,
        document.role(rule, "role"),
        conditionReader.readCondition(rule));
  }

  private List<ConditionExpression> readLifetimeConditions(XmlElement element)
      throws InputException {
    List<ConditionExpression> conditions = new ArrayList<>();
    for (XmlElement rule : element.grandchildren("lifetime").filter(e -> e.is("rule")).toList()) {
      conditions.add(conditionReader.readCondition(rule));
    }
    return conditions;
  }

  ColocationConstraint readColocation(XmlElement element) throws InputException {
    List<ResourceSet> sets = readResourceSets(element);
    Score score = document.score(element, "score");
    ColocationConstraint colocation =
        new ColocationConstraint(
            document.requiredAttribute(element, "id"),
            readResource(element, "rsc"),
            document.role(element, "rsc-role"),
            readResource(element, "with-rsc"),
            document.role(element, "with-rsc-role"),
            element.get("node-attribute"),
            score == null ? Score.ZERO : score,
            influence(element),
            sets);
    requireBoth(element, sets, "rsc", "with-rsc");
    return colocation;
  }

  /**
   * Reads {@code influence}. The schema allows any text; text that is not a boolean counts as
   * missing.
   */
  private static @Nullable Boolean influence(XmlElement element) {
    return Optional.ofNullable(element.get("influence"))
        .flatMap(ValueParser::parseBoolean)
        .orElse(null);
  }

  OrderConstraint readOrder(XmlElement element) throws InputException {
    List<ResourceSet> sets = readResourceSets(element);
    OrderConstraint order =
        new OrderConstraint(
            document.requiredAttribute(element, "id"),
            readResource(element, "first"),
            document.word(element, "first-action", ConstraintWords.ACTIONS),
            readResource(element, "then"),
            document.word(element, "then-action", ConstraintWords.ACTIONS),
            readOrderKind(element),
            document.booleanValue(element, "symmetrical"),
            document.booleanValue(element, "require-all"),
            sets);
    requireBoth(element, sets, "first", "then");
    return order;
  }

  TicketConstraint readTicket(XmlElement element) throws InputException {
    List<ResourceSet> sets = readResourceSets(element);
    if (sets.isEmpty()) {
      document.requiredAttribute(element, "rsc");
    }
    return new TicketConstraint(
        document.requiredAttribute(element, "id"),
        readResource(element, "rsc"),
        document.role(element, "rsc-role"),
        document.requiredAttribute(element, "ticket"),
        document.word(element, "loss-policy", ConstraintWords.LOSS_POLICIES),
        sets);
  }

  private List<ResourceSet> readResourceSets(XmlElement element) throws InputException {
    List<ResourceSet> sets = new ArrayList<>();
    for (XmlElement set : document.resolvedChildren(element, "resource_set")) {
      List<String> resources = new ArrayList<>();
      for (XmlElement reference : set.children("resource_ref").toList()) {
        document.requiredAttribute(reference, "id");
        String resource = readResource(reference, "id");
        if (resource != null) {
          resources.add(resource);
        }
      }
      sets.add(
          new ResourceSet(
              set.id(),
              resources,
              document.booleanValue(set, "sequential", true),
              document.booleanValue(set, "require-all", true),
              document.word(set, "action", ConstraintWords.ACTIONS),
              document.role(set, "role"),
              document.score(set, "score"),
              document.word(set, "ordering", List.of("group", "listed")),
              readOrderKind(set),
              // Pacemaker distinguishes an explicit "sequential" from the default.
              document.booleanValue(set, "sequential", false)));
    }
    return sets;
  }

  /** Reads the kind of an order. In old CIBs without kinds, a score of 0 made an order optional. */
  private @Nullable String readOrderKind(XmlElement element) throws InputException {
    String kind = document.word(element, "kind", ConstraintWords.ORDER_KINDS);
    boolean isScoredOrder = kind == null && element.is("rsc_order");
    return isScoredOrder && Score.ZERO.equals(document.score(element, "score")) ? "Optional" : kind;
  }

  private @Nullable String readResource(XmlElement element, String attribute)
      throws InputException {
    String resource = element.get(attribute);
    if (resource != null && !isKnown(resource)) {
      document.addUnknownWord(
          element,
          resource,
          "the id of a resource, template or tag in `" + attribute + "`",
          constraintTargets);
    }
    return resource;
  }

  /**
   * Returns whether a name is configured, or belongs to an instance of a clone or to a part of a
   * bundle.
   */
  private boolean isKnown(String resource) {
    return constraintTargets.contains(resource)
        || constraintTargets.contains(resource.replaceFirst(":[0-9]+$", ""))
        || bundles.stream().anyMatch(bundle -> resource.startsWith(bundle + "-"));
  }

  private void requireBoth(
      XmlElement element, List<ResourceSet> sets, String firstAttribute, String secondAttribute)
      throws InputException {
    if (sets.isEmpty()) {
      document.requiredAttribute(element, firstAttribute);
      document.requiredAttribute(element, secondAttribute);
    }
  }

  /**
   * Converts the former lifetime element to rules.
   *
   * <p>Limits a constraint to the time when at least one condition holds.
   *
   * @param conditions the conditions of the lifetime element; if empty, the constraint always
   *     applies
   */
  private static LocationConstraint withLifetime(
      LocationConstraint location, List<ConditionExpression> conditions) {
    if (conditions.isEmpty()) {
      return location;
    }
    ConditionExpression lifetimeCondition =
        conditions.size() == 1 ? conditions.get(0) : new ConditionExpression.Any(conditions);
    List<LocationRule> rules =
        location.rules().isEmpty()
            ? nodeRules(location, lifetimeCondition)
            : location.rules().stream().map(rule -> addLifetime(rule, lifetimeCondition)).toList();
    return new LocationConstraint(
        location.id(),
        location.resource(),
        location.pattern(),
        location.sets(),
        location.role(),
        null,
        null,
        rules,
        location.discovery());
  }

  private static LocationRule addLifetime(
      LocationRule rule, ConditionExpression lifetimeCondition) {
    ConditionExpression both =
        new ConditionExpression.All(List.of(rule.condition(), lifetimeCondition));
    return new LocationRule(rule.id(), rule.score(), rule.scoreAttribute(), rule.role(), both);
  }

  private static List<LocationRule> nodeRules(
      LocationConstraint location, ConditionExpression lifetimeCondition) {
    if (location.node() == null || location.score() == null) {
      return List.of();
    }
    ConditionExpression onNode =
        new ConditionExpression.AttributeTest("#uname", "eq", null, location.node(), "literal");
    ConditionExpression both = new ConditionExpression.All(List.of(onNode, lifetimeCondition));
    return List.of(
        new LocationRule(
            location.id() + "-lifetime", location.score(), null, location.role(), both));
  }
}
