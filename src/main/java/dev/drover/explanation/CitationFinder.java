package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Cited;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Sentences;
import dev.drover.explanation.reason.Style;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.ColocationPair;
import dev.drover.model.fact.ConfiguredPrimitive;
import dev.drover.model.fact.HasOptions;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.model.fact.NodeMembership;
import dev.drover.model.fact.Quorum;
import dev.drover.model.fact.RecordedFailCount;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.TicketNeed;
import dev.drover.model.fact.TicketUnusable;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.SubjectExplanation.Cause;
import dev.drover.model.plan.SubjectExplanation.CitedRule;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.rules.Conclusion;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.scheduler.DecisionTracer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the parts of the cluster state that conclusions are based on: configured options,
 * constraints, node attributes, failures and tickets. Defaults are left out, because nobody has
 * written them.
 */
final class CitationFinder {
  private static final int MAX_DEPTH = 12;

  private final Configuration configuration;
  private final ReportedClusterStatus status;
  private final ConclusionIndex conclusions;
  private final UnaryOperator<String> nodeName;
  private final Map<String, String> defaults;
  private final boolean hasOwnRules;
  private final Map<String, CitedRule> rules = new HashMap<>();

  /** The text that follows the name of a rule if it is a policy's own. */
  private final Map<String, String> policyPositions = new HashMap<>();

  /** The id of each location constraint, by those of its rules, which YAML files do not contain. */
  private final Map<String, String> constraintsByRule = new HashMap<>();

  /**
   * Creates a finder.
   *
   * @param nodeName returns the name of a node by its id
   */
  CitationFinder(
      DecisionTracer tracer,
      ClusterState state,
      ConclusionIndex conclusions,
      UnaryOperator<String> nodeName) {
    this.configuration = state.configuration();
    this.status = state.status();
    this.conclusions = conclusions;
    this.nodeName = nodeName;
    this.defaults = tracer.defaults().values();
    this.hasOwnRules = tracer.hasOwnRules();
    for (LocationConstraint constraint : configuration.locations()) {
      constraint.rules().forEach(rule -> constraintsByRule.put(rule.id(), constraint.id()));
    }
    for (RuleDescription rule : tracer.rules().rules()) {
      rules.put(rule.name(), new CitedRule(rule.file(), rule.line(), rule.text()));
      if (rule.isFromPolicy()) {
        policyPositions.put(rule.name(), " (%s:%d)".formatted(rule.file(), rule.line()));
      }
    }
  }

  boolean isFromPolicy(String rule) {
    return policyPositions.containsKey(rule);
  }

  /** Returns whether the rules are a whole copy of the built-in ones, with changes. */
  boolean isEditedCopy() {
    return hasOwnRules && policyPositions.isEmpty();
  }

  /** Returns the parts of the cluster state behind a reason and all that it follows from. */
  Set<StateReference> referencesOf(Reason reason) {
    Set<StateReference> found = new LinkedHashSet<>();
    reason
        .all()
        .forEach(each -> {
          if (each instanceof Cited cited) {
            found.addAll(cited.references());
            cited.facts().forEach(fact -> found.addAll(findReferences(fact)));
          }
        });
    return found;
  }

  /** Returns the rules and the parts of the cluster state behind a reason, step by step. */
  List<Cause> trace(Reason reason, Style style) {
    List<Cause> causes = new ArrayList<>();
    if (reason instanceof Cited cited) {
      cited.facts().forEach(fact -> causes.addAll(causesOf(fact)));
      cited.references().forEach(reference -> causes.add(leaf(reference, "")));
    }
    for (Reason further : reason.causes()) {
      List<Cause> behind = trace(further, style);
      boolean isStep = !behind.isEmpty() && (reason instanceof Via || reason.causes().size() > 1);
      causes.addAll(
          isStep
              ? List.of(new Cause(Sentences.clause(further, style), null, behind, null))
              : behind);
    }
    return causes.stream().distinct().toList();
  }

  /** Returns the parts of the cluster state from which a fact was concluded. */
  Set<StateReference> findReferences(Object fact) {
    Set<StateReference> references = new LinkedHashSet<>();
    collect(causesOf(fact), references);
    return references;
  }

  private static void collect(List<Cause> causes, Set<StateReference> references) {
    for (Cause cause : causes) {
      StateReference reference = cause.reference();
      if (reference != null) {
        references.add(reference);
      }
      collect(cause.causes(), references);
    }
  }

  /** Returns the parts of the cluster state that a rule itself has read. */
  List<Cause> citedBy(Conclusion conclusion) {
    return conclusions.sourcesOf(conclusion).stream()
        .flatMap(source -> citeSource(source, conclusion.rule()))
        .toList();
  }

  /**
   * Returns the rules that concluded a fact, each with the rules and the parts of the cluster state
   * behind it. Rules that are based on nothing that an operator could change have no causes.
   */
  List<Cause> causesOf(Object fact) {
    return causesOf(fact, new HashSet<>(), 0);
  }

  private List<Cause> causesOf(Object fact, Set<Object> visited, int depth) {
    if (depth > MAX_DEPTH || !visited.add(fact)) {
      return List.of();
    }
    List<Cause> causes = new ArrayList<>();
    for (Conclusion conclusion : conclusions.conclusionsOf(fact)) {
      List<Cause> behind = new ArrayList<>();
      citeMissing(fact).ifPresent(behind::add);
      behind.addAll(citedBy(conclusion));
      for (Object source : conclusions.sourcesOf(conclusion)) {
        causesOf(source, visited, depth + 1).stream()
            .filter(cause -> !cause.causes().isEmpty())
            .forEach(behind::add);
      }
      causes.add(cite(conclusion, behind.stream().distinct().toList()));
    }
    return causes;
  }

  /** Cites the rule of a conclusion. */
  Cause cite(Conclusion conclusion, List<Cause> behind) {
    String rule = conclusion.rule();
    return new Cause(rule + policyPositions.getOrDefault(rule, ""), null, behind, rules.get(rule));
  }

  /** Cites a concluded fact that stands for something that is missing in the cluster state. */
  private static Optional<Cause> citeMissing(Object fact) {
    return fact instanceof TicketUnusable ticket
        ? Optional.of(
            new Cause(
                Sentences.clause(FactExplainer.ofTicket(ticket.ticket(), ticket.revoked())),
                new StateReference(Kind.TICKET, "", ticket.ticket()),
                List.of(),
                null))
        : Optional.empty();
  }

  /** Returns the parts of the cluster state that a given fact stands for. */
  Set<StateReference> referencesTo(Object fact) {
    Set<StateReference> references = new LinkedHashSet<>();
    collect(citeSource(fact, "").toList(), references);
    return references;
  }

  /** Cites a given fact that a rule has read. */
  private Stream<Cause> citeSource(Object source, String rule) {
    if (source instanceof ClusterOption option) {
      return isConfigured(option)
          ? Stream.of(leaf(Kind.CLUSTER_OPTION, "", option.name(), option.value()))
          : Stream.empty();
    } else if (source instanceof Resource resource) {
      return citeOptions(resource.baseName(), resource, rule);
    } else if (source instanceof ConfiguredPrimitive primitive) {
      return citeOptions(primitive.name(), primitive, rule);
    } else if (source instanceof LocationPreference preference) {
      return Stream.of(
          constraint(
              preference.resource(),
              constraintsByRule.getOrDefault(preference.id(), preference.id())));
    } else if (source instanceof ColocationPair colocation) {
      return Stream.of(constraint(colocation.dependent(), colocation.id()));
    } else if (source instanceof TicketNeed need) {
      return Stream.of(constraint(need.resource(), need.id()));
    } else if (source instanceof NodeAttribute attribute) {
      return Stream.of(citeAttribute(attribute));
    } else if (source instanceof RecordedFailCount failures) {
      return Stream.of(failure(failures.baseName(), failures.node()));
    } else if (source instanceof RecordedResult result && !result.endedAsExpected()) {
      return Stream.of(failure(InstanceName.primitiveOf(result.resource()), result.node()));
    } else if (source instanceof NodeMembership membership
        && !(membership.isMember() && membership.isOnline())) {
      return Stream.of(leaf(Kind.NODE, nodeName.apply(membership.node()), "", ""));
    } else if (source instanceof Quorum quorum && !quorum.held()) {
      return Stream.of(leaf(Kind.QUORUM, "", "", ""));
    }
    return Stream.empty();
  }

  private Cause failure(String resource, String node) {
    return leaf(Kind.FAILURES, resource, nodeName.apply(node), "");
  }

  private static Cause constraint(String resource, String id) {
    return leaf(Kind.CONSTRAINT, resource, id, "");
  }

  private Cause citeAttribute(NodeAttribute attribute) {
    String node = nodeName.apply(attribute.node());
    boolean isTransient =
        status
            .findNode(node)
            .filter(report -> report.attributes().containsKey(attribute.name()))
            .isPresent();
    return leaf(
        new StateReference(Kind.NODE_ATTRIBUTE, node, attribute.name(), isTransient),
        attribute.value());
  }

  private static Cause leaf(Kind kind, String owner, String name, String value) {
    return leaf(new StateReference(kind, owner, name), value);
  }

  private static Cause leaf(StateReference reference, String value) {
    return new Cause(Sentences.citation(reference, value), reference, List.of(), null);
  }

  private boolean isConfigured(ClusterOption option) {
    return !option.value().equals(defaults.get(option.name()))
        && isSet(configuration.options(), option.name());
  }

  private static boolean isSet(List<SettingSet> sets, String name) {
    return sets.stream().anyMatch(set -> set.values().containsKey(name));
  }

  /** Cites the configured options of a resource whose names occur in a rule. */
  private Stream<Cause> citeOptions(String resource, HasOptions fact, String rule) {
    CitedRule cited = rules.get(rule);
    String text = cited == null ? "" : cited.text();
    return fact.options().entrySet().stream()
        .filter(option -> text.contains('"' + option.getKey() + '"'))
        .flatMap(option ->
            findOwner(configuration.resources(), resource, option.getKey(), Optional.empty())
                .or(() -> defaultOwner(option.getKey()))
                .map(owner -> leaf(Kind.RESOURCE_OPTION, owner, option.getKey(), option.getValue()))
                .stream());
  }

  private Optional<String> defaultOwner(String option) {
    return isSet(configuration.resourceDefaults(), option) ? Optional.of("") : Optional.empty();
  }

  /**
   * Returns the resource that sets an option for another one: this itself, or the nearest group,
   * clone or bundle around it.
   *
   * @param inherited the nearest one further outside
   */
  private static Optional<String> findOwner(
      List<ResourceConfig> resources, String name, String option, Optional<String> inherited) {
    for (ResourceConfig resource : resources) {
      Optional<String> owner =
          isSet(resource.meta(), option) ? Optional.of(resource.id()) : inherited;
      if (resource.id().equals(name)) {
        return owner;
      }
      Optional<String> found = findOwner(resource.members(), name, option, owner);
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }
}
