package dev.drover.scheduler;

import dev.drover.model.AgentId;
import dev.drover.model.Score;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.DefaultOrderActions;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.ConfiguredCheck;
import dev.drover.model.fact.HasFileDefaults;
import dev.drover.model.fact.LocationCondition;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.fact.OrderWithoutNextAction;
import dev.drover.model.fact.OverriddenAttribute;
import dev.drover.model.fact.PingBan;
import dev.drover.model.fact.RetriedByDefault;
import dev.drover.model.fact.Voters;
import dev.drover.model.signer.SignerSetups;
import dev.drover.model.status.ClusterState;
import dev.drover.model.task.Task;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.ConditionEvaluator;
import dev.drover.scheduler.constraints.ConstraintNameResolver;
import dev.drover.scheduler.constraints.IgnoredLocationOptionFinder;
import dev.drover.scheduler.constraints.LocationFacts;
import dev.drover.scheduler.constraints.LocationFacts.LocationRuleContext;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.placement.UtilizationFacts;
import dev.drover.scheduler.resources.ScheduledResource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the facts about a configuration that checks need, but decisions do not. */
final class CheckFacts {
  private static final List<Task> STATE_CHANGES =
      List.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);
  private static final long MAX_CHECK_HOURS = 1_000_000;

  private final Configuration configuration;
  private final DecisionInput input;
  private final Instant now;
  private final LocationRuleContext context;
  private final Set<Object> facts = new LinkedHashSet<>();
  private final Map<String, Boolean> sharedAttributes = new HashMap<>();

  private CheckFacts(ClusterState state, DecisionInput input, Instant now) {
    this.configuration = state.configuration();
    this.input = input;
    this.now = now;
    this.context = input.ruleContext();
  }

  /**
   * Returns all facts for the checks, each once.
   *
   * @param input the input of a decision that has been made
   * @param known the facts of that decision, and the reported ones
   */
  static List<Object> addTo(
      List<Object> known, ClusterState state, DecisionInput input, Instant now) {
    CheckFacts all = new CheckFacts(state, input, now);
    all.facts.addAll(known);
    if (known.stream().noneMatch(Voters.class::isInstance)) {
      all.facts.add(StatedWitnesses.votersOf(state.configuration()));
    }
    if (state.configuration().fileDefaults() != null) {
      all.facts.add(new HasFileDefaults());
    }
    all.addAgentsAndOperations();
    all.facts.addAll(UtilizationFacts.of(input, now, type -> true));
    all.facts.addAll(FencingCheckFacts.of(state, input, now));
    all.facts.addAll(SignerSetups.in(state.configuration()));
    all.facts.addAll(DiskCheckFacts.of(all.facts));
    state.configuration().nodes().forEach(all::addOverrides);
    all.addLocationConditions();
    all.addMisleadingConstraints();
    return List.copyOf(all.facts);
  }

  private void addMisleadingConstraints() {
    DefaultOrderActions.resolve(configuration).stream()
        .filter(order -> order.sets().isEmpty() && order.thenAction() == null)
        .forEach(order -> facts.add(new OrderWithoutNextAction(order.id())));
    configuration.locations().stream()
        .map(IgnoredLocationOptionFinder::find)
        .forEach(facts::addAll);
  }

  private void addOverrides(NodeConfig node) {
    node.attributes().stream()
        .filter(set -> set.id().equals(LocationConstraint.COMMAND_ID))
        .flatMap(set -> set.values().keySet().stream())
        .forEach(name -> facts.add(new OverriddenAttribute(node.name(), name)));
  }

  private void addAgentsAndOperations() {
    Set<String> remaining =
        configuration
            .allResources()
            .map(ResourceConfig::id)
            .collect(Collectors.toCollection(HashSet::new));
    for (ScheduledResource resource : input.resources().all()) {
      PrimitiveDefinition primitive = input.resources().primitiveOf(resource);
      if (primitive == null || !remaining.remove(primitive.name())) {
        continue;
      }
      AgentId agent = primitive.agent();
      for (NodeEntry node : input.nodes().entries()) {
        facts.add(
            new ConfiguredAgent(
                primitive.name(),
                agent.toString(),
                agent.type(),
                context.resourceValues().parameters(primitive.name(), node.id())));
      }
      STATE_CHANGES.forEach(task -> facts.add(input.operations().findOrCreate(primitive, task, 0)));
      if (input.hasDefaultRetry(primitive.name())) {
        facts.add(new RetriedByDefault(primitive.name()));
      }
      CheckConfig.in(primitive.options()).stream()
          .filter(CheckFacts::hasUsableLimits)
          .forEach(check -> addHealthCheck(primitive, check));
    }
  }

  /** A stored configuration may have an invalid check, whose time to fail cannot be computed. */
  private static boolean hasUsableLimits(CheckConfig check) {
    return check.settings().getOrDefault("failures", "1").matches("\\d{1,4}")
        && Stream.of(check.startup(), check.advancesWithin(), check.interval(), check.timeout())
            .allMatch(time -> time.toHours() < MAX_CHECK_HOURS);
  }

  private void addHealthCheck(PrimitiveDefinition primitive, CheckConfig check) {
    Duration grace = Collections.max(List.of(check.startup(), check.advancesWithin()));
    Duration failingRuns = check.interval().plus(check.timeout()).multipliedBy(check.failures());
    facts.add(
        new ConfiguredCheck(
            primitive.name(),
            check.name(),
            CheckConfig.NODE_AGENT.equals(primitive.agent()),
            !check.appliesTo(false),
            check.onlyReports() ? 0 : grace.plus(failingRuns).toMillis(),
            !check.advancesWithin().isZero() && !isShared(check.attribute()),
            check.host()));
  }

  private boolean isShared(@Nullable String attribute) {
    return attribute != null
        && sharedAttributes.computeIfAbsent(
            attribute, name -> CheckConfig.isShared(name, configuration));
  }

  /** Finds the resources of each rule by evaluating it with a condition that always holds. */
  private void addLocationConditions() {
    Map<String, LocationRule> rules = new HashMap<>();
    List<LocationConstraint> unconditional = new ArrayList<>();
    for (LocationConstraint constraint : configuration.locations()) {
      constraint.rules().forEach(rule -> rules.put(rule.id(), rule));
      unconditional.add(withoutConditions(constraint));
    }
    Set<String> fixed = fixedAttributes();
    List<ConfiguredAgent> pings =
        facts.stream()
            .filter(ConfiguredAgent.class::isInstance)
            .map(ConfiguredAgent.class::cast)
            .filter(agent -> agent.has(AgentTrait.PING))
            .toList();
    for (LocationPreference preference :
        LocationFacts.of(
                configuration.withLocations(unconditional),
                new ConstraintNameResolver(configuration),
                now,
                context)
            .preferences()) {
      LocationRule rule = rules.get(preference.id());
      if (rule != null) {
        pings.stream()
            .filter(ping -> bansAfterOneLoss(rule, ping))
            .forEach(
                ping -> facts.add(new PingBan(rule.id(), preference.resource(), ping.resource())));
        String scoreAttribute = rule.scoreAttribute();
        (scoreAttribute == null ? attributesOf(rule.condition()) : Stream.of(scoreAttribute))
            .forEach(name ->
                facts.add(
                    new LocationCondition(
                        rule.id(),
                        preference.resource(),
                        name,
                        !fixed.contains(name),
                        scoreAttribute == null ? rule.score() : null)));
      }
    }
  }

  private boolean bansAfterOneLoss(LocationRule rule, ConfiguredAgent ping) {
    int targets = ping.countWords("host_list");
    return Score.MINUS_INFINITY.equals(rule.score())
        && holdsEverywhere(rule, ping, targets - 1)
        && !holdsEverywhere(rule, ping, targets);
  }

  private boolean holdsEverywhere(LocationRule rule, ConfiguredAgent ping, int answers) {
    for (NodeEntry node : input.nodes().entries()) {
      Map<String, String> attributes = new HashMap<>(node.attributes());
      attributes.put(
          ping.parameter("name", "pingd"), Long.toString(answers * ping.number("multiplier", 1)));
      if (!ConditionEvaluator.holds(
          rule.condition(), ConditionContext.atTime(now).onNode(attributes))) {
        return false;
      }
    }
    return true;
  }

  private static LocationConstraint withoutConditions(LocationConstraint constraint) {
    ConditionExpression always = new ConditionExpression.All(List.of());
    List<LocationRule> rules =
        constraint.rules().stream()
            .map(rule -> new LocationRule(rule.id(), Score.ZERO, null, rule.role(), always))
            .toList();
    return constraint.withRules(rules);
  }

  /** Returns the built-in and configured attributes that no node reports. */
  private Set<String> fixedAttributes() {
    Set<String> names = new HashSet<>();
    input.nodes().entries().forEach(node -> names.addAll(node.attributes().keySet()));
    input.nodes().entries().stream()
        .map(NodeEntry::report)
        .filter(Objects::nonNull)
        .forEach(report -> names.removeAll(report.attributes().keySet()));
    return names;
  }

  private static Stream<String> attributesOf(ConditionExpression condition) {
    if (condition instanceof ConditionExpression.All all) {
      return all.parts().stream().flatMap(CheckFacts::attributesOf);
    }
    if (condition instanceof ConditionExpression.Any any) {
      return any.parts().stream().flatMap(CheckFacts::attributesOf);
    }
    return condition instanceof ConditionExpression.AttributeTest test
        ? Stream.of(test.attribute())
        : Stream.empty();
  }
}
