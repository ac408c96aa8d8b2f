package dev.drover.simulator.warning;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.AppliedEvent;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.scenario.ScenarioWarning;
import dev.drover.simulator.scenario.ScenarioWarning.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds events that name a ticket, an option or an attribute which the cluster does not have. */
final class EventNameWarnings {
  private record Attribute(String node, String name) {}

  private final ConfigurationChecks checks;
  private final List<ScenarioWarning> warnings = new ArrayList<>();
  private final Set<String> tickets = new TreeSet<>();

  /** The attributes that the initial nodes have or conditions compare, and promotion scores. */
  private final Set<String> knownAttributes = new TreeSet<>();

  /** The transient attributes that nodes have had so far. */
  private final Set<Attribute> reported = new HashSet<>();

  private Configuration configuration;

  private EventNameWarnings(Scenario scenario, List<StepReport> steps) {

    configuration = scenario.cluster().configuration();
    checks =
        steps.stream()
            .flatMap(step -> step.views().stream())
            .map(view -> view.decision().checks())
            .findFirst()
            .orElse(ConfigurationChecks.NONE);
    scenario.cluster().status().tickets().forEach(ticket -> tickets.add(ticket.id()));
    addNames(configuration);
    configuration.nodes().stream()
        .flatMap(node -> node.attributes().stream())
        .forEach(set -> knownAttributes.addAll(set.values().keySet()));
    steps.forEach(step -> addNames(step.configuration()));
    addReported(scenario.cluster());
  }

  static List<ScenarioWarning> find(Scenario scenario, List<StepReport> steps) {
    EventNameWarnings finder = new EventNameWarnings(scenario, steps);
    for (StepReport step : steps) {
      step.appliedEvents().stream()
          .map(AppliedEvent::event)
          .forEach(event -> finder.check(event, step.step().lines().of(event)));
      step.views().forEach(view -> finder.addReported(view.state()));
    }
    return finder.warnings;
  }

  private void addNames(Configuration source) {
    source
        .allResources()
        .forEach(resource -> knownAttributes.add(PromotionScoreAttribute.of(resource.id())));
    source.tickets().forEach(constraint -> tickets.add(constraint.ticket()));
    ConfigurationSettings.listAttributeTests(source)
        .forEach(test -> knownAttributes.add(test.attribute()));
  }

  private void addReported(ClusterState state) {
    for (NodeState node : state.status().nodes()) {
      node.attributes().keySet().forEach(name -> reported.add(new Attribute(node.name(), name)));
    }
  }

  private void check(ScenarioEvent event, int line) {
    if (event instanceof ScenarioEvent.TicketChanged change) {
      if (!tickets.contains(change.ticket()) && checks.isIgnoredByRules(change.ticket())) {
        warn(
            line,
            "the cluster has no ticket `%s`".formatted(change.ticket()),
            change.ticket(),
            tickets);
      }
    } else if (event instanceof NodeEvent.AttributeChanged change) {
      List<String> present =
          reported.stream()
              .filter(each -> each.node.equals(change.node()))
              .map(Attribute::name)
              .sorted()
              .toList();
      checkAttributes(Map.of(change.name(), change.value()), change.node(), present, line);
      reported.add(new Attribute(change.node(), change.name()));
    } else if (event instanceof AgentEvent.AgentSetsAttribute change && !change.isPrivate()) {
      checkSpelling(change.name(), knownAttributes, line);
    } else if (event instanceof ConfigurationChange.NodeAttributes change) {
      checkAttributes(
          change.values(), change.node(), findNames(Section.NODE_ATTRIBUTES, change.node()), line);
    } else if (event instanceof ConfigurationChange.ClusterOptions change) {
      checkOptions(
          change.values(), "the cluster", findNames(Section.CLUSTER_OPTIONS, "options"), line);
    } else if (event instanceof ConfigurationChange.ResourceOptions change) {
      checkOptions(
          change.values(),
          change.resource(),
          findNames(Section.RESOURCE_OPTIONS, change.resource()),
          line);
    }
    if (event instanceof ConfigurationChange change) {
      configuration = change.applyTo(configuration);
    }
  }

  private void checkAttributes(
      Map<String, String> values, String node, Collection<String> present, int line) {

    values.forEach((name, value) -> {
      if (value.isEmpty()) {
        checkRemoval(name, node, present, line);
      } else {
        checkSpelling(name, knownAttributes, line);
      }
    });
  }

  /** The reader has checked the names of built-in options that get a value. */
  private void checkOptions(
      Map<String, String> values, String owner, Collection<String> present, int line) {
    values.forEach((name, value) -> {
      if (value.isEmpty()) {
        checkRemoval(name, owner, present, line);
      } else if (OptionCatalogue.isCustom(name)) {
        checkSpelling(name, findCustomOptions(), line);
      }
    });
  }

  private List<String> findCustomOptions() {
    return Stream.concat(
            OptionCatalogue.load().all().stream().map(OptionDefinition::name),
            ConfigurationSettings.list(configuration).stream()
                .map(ConfigurationSettings.Setting::name))
        .filter(OptionCatalogue::isCustom)
        .toList();
  }

  private void checkRemoval(String name, String owner, Collection<String> present, int line) {
    if (!present.contains(name)) {
      warnings.add(
          ScenarioWarning.of(
              line,
              Kind.UNKNOWN_NAME,
              "%s has no setting `%s`, so removing it changes nothing".formatted(owner, name),
              Objects.requireNonNullElse(
                  SpellingSuggestion.hint(name, present),
                  "set it in an earlier step, or remove this event")));
    }
  }

  /** Any name is valid here, so only one that resembles a known name is suspect. */
  private void checkSpelling(String name, Collection<String> configured, int line) {
    if (configured.contains(InstanceName.primitiveOf(name))
        || configured.contains(name)
        || !checks.isIgnoredByRules(name)) {
      return;
    }
    Set<String> known = new TreeSet<>(configured);
    known.addAll(checks.namesReadByRules());
    if (SpellingSuggestion.closest(name, known).isPresent()) {
      warn(line, "neither the configuration nor a rule names `%s`".formatted(name), name, known);
    }
  }

  private Set<String> findNames(Section wanted, String wantedOwner) {
    Set<String> names = new TreeSet<>();
    ConfigurationSettings.replaceSets(
        configuration,
        (section, owner, sets) -> {
          if (section == wanted && owner.equals(wantedOwner)) {
            sets.forEach(set -> names.addAll(set.values().keySet()));
          }
          return sets;
        });
    return names;
  }

  private void warn(int line, String problem, String name, Collection<String> known) {
    String advice =
        Objects.requireNonNullElse(
            SpellingSuggestion.hint(name, known),
            "add it to the cluster file, or remove this event");
    warnings.add(ScenarioWarning.of(line, Kind.UNKNOWN_NAME, problem, advice));
  }
}
