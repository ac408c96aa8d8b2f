package dev.drover.scheduler.constraints;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.fact.LocationPreference;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.ConditionEvaluator;
import dev.drover.scheduler.conditions.ConditionEvaluator.AttributeConditions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Expands location constraints into one score for each resource and node.
 *
 * @param preferences sorted by constraint, then by resource and node
 * @param exclusiveResources the resources that may be probed only on nodes that a preference names
 */
public record LocationFacts(List<LocationPreference> preferences, Set<String> exclusiveResources) {
  private static final String EXCLUSIVE = "exclusive";

  /** Expands all location constraints of a configuration. */
  public static LocationFacts of(
      Configuration configuration,
      ConstraintNameResolver nameResolver,
      Instant now,
      LocationRuleContext input) {
    LocationFacts facts = new LocationFacts(new ArrayList<>(), new LinkedHashSet<>());
    for (LocationConstraint constraint : configuration.locations()) {
      facts.add(constraint, nameResolver, now, input);
    }
    return facts;
  }

  private void add(
      LocationConstraint constraint,
      ConstraintNameResolver nameResolver,
      Instant now,
      LocationRuleContext input) {
    ConditionContext context = ConditionContext.atTime(now);
    if (!constraint.sets().isEmpty()) {
      for (ResourceSet set : constraint.sets()) {
        for (String resource : nameResolver.resolveAll(set.resources()).orElse(List.of())) {
          Role role = set.role() == null ? constraint.role() : set.role();
          add(constraint, resource, role, set.score(), context, input);
        }
      }
    } else if (constraint.resource() != null) {
      for (String resource :
          nameResolver.resolveAll(List.of(constraint.resource())).orElse(List.of())) {
        add(constraint, resource, constraint.role(), null, context, input);
      }
    } else if (constraint.pattern() != null) {
      addMatching(constraint, constraint.pattern(), nameResolver, context, input);
    }
  }

  /** Returns the test of names that a location's pattern stands for. */
  public static Predicate<String> matcherOf(String pattern) {
    Optional<ResourceNamePattern> compiled = ResourceNamePattern.compile(pattern);
    return name -> compiled.flatMap(valid -> valid.match(name)).isPresent();
  }

  private void addMatching(
      LocationConstraint constraint,
      String pattern,
      ConstraintNameResolver nameResolver,
      ConditionContext context,
      LocationRuleContext input) {
    ResourceNamePattern compiled = ResourceNamePattern.compile(pattern).orElse(null);
    if (compiled == null) {
      return;
    }
    for (String resource : nameResolver.topLevelResources()) {
      compiled
          .match(resource)
          .map(context::withPatternGroups)
          .ifPresent(matched -> add(constraint, resource, constraint.role(), null, matched, input));
    }
  }

  private void add(
      LocationConstraint constraint,
      String resource,
      @Nullable Role role,
      @Nullable Score setScore,
      ConditionContext context,
      LocationRuleContext input) {
    String discovery = discovery(constraint);
    Score score = setScore == null ? constraint.score() : setScore;
    if (constraint.node() != null && score != null) {
      String node = input.nodeIdsByName().get(constraint.node());
      if (node == null) {
        return;
      }
      Role limitedTo = ConstraintRoles.forLocation(role);
      preferences.add(
          new LocationPreference(constraint.id(), resource, node, score, limitedTo, discovery));
    } else if (constraint.rules().isEmpty()) {
      return;
    } else {
      constraint.rules().forEach(rule -> add(rule, resource, discovery, context, input));
    }
    if (EXCLUSIVE.equals(discovery)) {
      exclusiveResources.add(resource);
    }
  }

  private void add(
      LocationRule rule,
      String resource,
      @Nullable String discovery,
      ConditionContext context,
      LocationRuleContext input) {
    Map<String, String> meta = input.resourceValues().meta(resource);
    input
        .attributesByNode()
        .forEach((node, attributes) -> {
          Map<String, String> parameters = input.resourceValues().parameters(resource, node);
          ConditionContext nodeContext = context.onNode(attributes).forResource(parameters, meta);
          Score score = score(rule, nodeContext);
          if (score != null && ConditionEvaluator.holds(rule.condition(), nodeContext)) {
            Role role = ConstraintRoles.forLocation(rule.role());
            preferences.add(
                new LocationPreference(rule.id(), resource, node, score, role, discovery));
          }
        });
  }

  /**
   * Returns the score of a rule on a node, or null if the node lacks the attribute with the score.
   */
  private static @Nullable Score score(LocationRule rule, ConditionContext nodeContext) {
    if (rule.scoreAttribute() == null) {
      return rule.score();
    }
    String value =
        nodeContext
            .nodeAttributes()
            .get(
                AttributeConditions.insertPatternGroups(
                    rule.scoreAttribute(), nodeContext.patternGroups()));
    return value == null ? null : Score.parse(value).orElse(null);
  }

  private static @Nullable String discovery(LocationConstraint constraint) {
    String discovery =
        constraint.discovery() == null ? "always" : constraint.discovery().toLowerCase(Locale.ROOT);
    return discovery.equals("always") ? null : discovery;
  }

  /**
   * Matches resource names against a POSIX extended regular expression. A leading {@code !} inverts
   * it.
   */
  private record ResourceNamePattern(Pattern pattern, boolean inverted) {
    private static final Pattern POSIX_CLASS = Pattern.compile("\\[:(\\w+):]");
    private static final Map<String, String> JAVA_CLASSES =
        Stream.of(
                "Alnum", "Alpha", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print", "Punct",
                "Space", "Upper", "XDigit")
            .collect(Collectors.toMap(name -> name.toLowerCase(Locale.ROOT), "\\p{%s}"::formatted));

    /** Compiles a pattern; empty if it is invalid. */
    static Optional<ResourceNamePattern> compile(String text) {
      boolean inverted = text.startsWith("!");
      String posixPattern = inverted ? text.substring(1) : text;
      String javaPattern =
          POSIX_CLASS
              .matcher(posixPattern)
              .replaceAll(match ->
                  Matcher.quoteReplacement(
                      JAVA_CLASSES.getOrDefault(match.group(1), match.group())));
      try {
        return Optional.of(new ResourceNamePattern(Pattern.compile(javaPattern), inverted));
      } catch (PatternSyntaxException notOne) {
        return Optional.empty();
      }
    }

    /**
     * Matches a name.
     *
     * @return the matched text followed by each group's text; an empty list if an inverted pattern
     *     applies; empty if the pattern does not apply to the name
     */
    Optional<List<String>> match(String name) {
      Matcher matcher = pattern.matcher(name);
      boolean match = matcher.find();
      if (inverted || !match) {
        return inverted && !match ? Optional.of(List.of()) : Optional.empty();
      }
      List<String> groups = new ArrayList<>();
      for (int i = 0; i <= matcher.groupCount(); i++) {
        groups.add(matcher.group(i) == null ? "" : matcher.group(i));
      }
      return Optional.of(groups);
    }
  }

  /**
   * Holds the nodes and resource values that location rules read.
   *
   * @param attributesByNode the attributes of each node by its id, in node order
   */
  public record LocationRuleContext(
      Map<String, Map<String, String>> attributesByNode,
      Map<String, String> nodeIdsByName,
      ResourceValues resourceValues) {
    /** Provides a resource's own values, with which a rule can compare node attributes. */
    public interface ResourceValues {
      /**
       * Returns the meta options of a configured resource, defaults included; empty for an unknown
       * one.
       */
      Map<String, String> meta(String resource);

      /** Returns the parameters of a configured resource on a node; empty for an unknown one. */
      Map<String, String> parameters(String resource, String nodeId);
    }
  }
}
