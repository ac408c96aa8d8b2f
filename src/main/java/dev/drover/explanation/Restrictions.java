package dev.drover.explanation;

import dev.drover.explanation.reason.Sentences;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ColocationPair;
import dev.drover.model.fact.DefaultNodeScore;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.fact.RecordedFailCount;
import dev.drover.model.fact.TicketNeed;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.plan.SubjectExplanation.Cause;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects the parts of a cluster state that can keep a resource down.
 *
 * <p>What only helps the resource is left out, such as its priority or the locations that admit it
 * to a node. To remove that would keep it down for a reason that does not exist.
 */
final class Restrictions {
  private final ExplanationContext context;
  private final Configuration configuration;

  /** The restrictions in the order of their addition, each by its {@link #identify identity}. */
  private final Map<StateReference, StateReference> collected = new LinkedHashMap<>();

  Restrictions(ExplanationContext context) {
    this.context = context;
    this.configuration = context.trace.state().configuration();
  }

  /** Adds restrictions, and returns whether one of them is new. */
  boolean addAll(Collection<StateReference> references) {
    int sizeBefore = collected.size();
    references.forEach(reference -> collected.putIfAbsent(identify(reference), reference));
    return collected.size() > sizeBefore;
  }

  /** A constraint is the same one for all of its resources. */
  private static StateReference identify(StateReference reference) {
    return reference.kind() == Kind.CONSTRAINT
        ? new StateReference(Kind.CONSTRAINT, "", reference.name())
        : reference;
  }

  /** Adds the restrictions of all resources and nodes, because any of them can affect another. */
  void addAllThatMayAffect(String primitive) {
    Set<String> ownNames = context.namesInConstraints(primitive);
    context.decision.assessment().nodes().forEach(this::addNode);
    addCited(context.conclusions.facts(RecordedFailCount.class).stream().filter(this::isLasting));
    addCited(context.conclusions.facts(LocationPreference.class).stream().filter(this::restricts));
    addCited(
        context.conclusions.facts(ColocationPair.class).stream()
            .filter(colocation -> !ownNames.contains(colocation.primary())));
    addCited(context.conclusions.facts(TicketNeed.class).stream());
    configuration.orders().forEach(order -> add(Kind.CONSTRAINT, "", order.id()));
    addOptions("", configuration.resourceDefaults(), false);
    for (ResourceConfig resource : configuration.allResources().toList()) {
      addOptions(resource.id(), resource.meta(), ownNames.contains(resource.id()));
      if (!resource.utilization().isEmpty()) {
        add(Kind.UTILIZATION, resource.id(), "");
      }
    }
  }

  private void add(Kind kind, String owner, String name) {
    addAll(List.of(new StateReference(kind, owner, name)));
  }

  private void addNode(NodeAssessment node) {
    context.obstacles.findForAll(node).map(context.citations::referencesOf).ifPresent(this::addAll);
  }

  private void addCited(Stream<?> facts) {
    facts.forEach(fact -> addAll(context.citations.referencesTo(fact)));
  }

  /**
   * A resource that runs on the node again has recovered, and a cleanup would hide that it runs.
   */
  private boolean isLasting(RecordedFailCount failures) {
    String node = context.nodeName(failures.node());
    return context.primitivesNamed(failures.baseName()).stream()
        .noneMatch(each -> each.activeOn().contains(node) && !each.failed());
  }

  /**
   * A score of INFINITY holds a resource on its node, unless it is what admits it there. A finite
   * negative one is a ban, unless a mandatory colocation outweighs it.
   */
  private boolean restricts(LocationPreference location) {
    String resource = location.resource();
    if (location.score().isInfinity()) {
      return context.conclusions.lacks(
          resource, DefaultNodeScore.class, DefaultNodeScore::resource);
    }
    return location.score().isMinusInfinity()
        || (location.score().isNegative()
            && context
                .factsAbout(resource, ColocationPair.class, ColocationPair::dependent)
                .noneMatch(colocation -> colocation.score().isInfinity()));
  }

  private void addOptions(String owner, List<SettingSet> sets, boolean isOwn) {
    new TreeMap<>(SettingSet.combine(sets))
        .forEach((option, value) -> {
          if (restricts(option, value, isOwn)) {
            add(Kind.RESOURCE_OPTION, owner, option);
          }
        });
  }

  private static boolean restricts(String option, String value, boolean isOwn) {
    Score score = Score.parse(value, Score.ZERO);
    return switch (option) {
      case "target-role" ->
          Role.parse(value).filter(Set.of(Role.STOPPED, Role.UNPROMOTED)::contains).isPresent();
      case "is-managed", "critical" -> ValueParser.isFalse(value);
      case "maintenance" -> ValueParser.isTrue(value);
      case "resource-stickiness" -> score.isInfinity();
      case "priority" -> isOwn ? score.isNegative() : score.isPositive();
      default -> false;
    };
  }

  List<StateReference> list() {
    return List.copyOf(collected.values());
  }

  /** Returns all restrictions but some. */
  List<StateReference> except(List<StateReference> kept) {
    Set<StateReference> omitted = new HashSet<>(kept);
    return collected.values().stream().filter(each -> !omitted.contains(each)).toList();
  }

  /** Puts a restriction into words, with its value and its owner. */
  Cause describe(StateReference reference) {
    String text = Sentences.citation(reference, findValue(reference));
    if (reference.kind() == Kind.RESOURCE_OPTION) {
      text += " of " + (reference.owner().isEmpty() ? "all resources" : reference.owner());
    }
    return new Cause(text, reference, List.of(), null);
  }

  private String findValue(StateReference reference) {
    String owner = reference.owner();
    return switch (reference.kind()) {
      case CLUSTER_OPTION -> findValue(configuration.options(), reference);
      case RESOURCE_OPTION ->
          findValue(
              configuration
                  .findResource(owner)
                  .map(ResourceConfig::meta)
                  .orElse(configuration.resourceDefaults()),
              reference);
      case NODE_ATTRIBUTE ->
          context
              .nodeNamed(owner)
              .map(node -> context.attributesOf(node).get(reference.name()))
              .orElse("");
      case UTILIZATION ->
          configuration.findResource(owner).map(Restrictions::listAmounts).orElse("");
      case NODE, QUORUM, FAILURES, TICKET, PROMOTION_SCORE, CONSTRAINT -> "";
    };
  }

  private static String findValue(List<SettingSet> sets, StateReference reference) {
    return SettingSet.combine(sets).getOrDefault(reference.name(), "");
  }

  private static String listAmounts(ResourceConfig resource) {
    return new TreeMap<>(SettingSet.combine(resource.utilization()))
        .entrySet().stream()
            .map(amount -> amount.getKey() + "=" + amount.getValue())
            .collect(Collectors.joining(", "));
  }
}
