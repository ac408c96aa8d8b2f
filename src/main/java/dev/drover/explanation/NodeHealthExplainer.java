package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.Score;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.fact.HealthAttributeScore;
import dev.drover.model.fact.HealthColourScores;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.model.fact.NodeHealth;
import dev.drover.model.fact.Resource;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Explains what makes a node unhealthy, and what that means for a resource. */
final class NodeHealthExplainer {
  private static final String PREFIX = "#health";
  private static final String RED = "red";

  private final ExplanationContext context;

  NodeHealthExplainer(ExplanationContext context) {
    this.context = context;
  }

  /** Returns the health attributes behind a score, as one note or none. */
  List<Reason> findNotes(Object score) {
    return describe(
        context
            .conclusions
            .sources(score, NodeHealth.class)
            .flatMap(health -> partsOf(health.node()))
            .filter(part -> !part.score().equals(Score.ZERO))
            .flatMap(this::attributesBehind));
  }

  private Stream<Entry<String, String>> attributesBehind(HealthAttributeScore part) {
    return context
        .conclusions
        .sources(part, NodeAttribute.class)
        .map(attribute -> Map.entry(attribute.name(), attribute.value()));
  }

  private Stream<HealthAttributeScore> partsOf(String node) {
    return context.factsAbout(node, HealthAttributeScore.class, HealthAttributeScore::node);
  }

  private List<Reason> describe(Stream<Entry<String, String>> attributes) {
    SortedMap<String, String> values = new TreeMap<>();
    attributes.forEach(attribute -> values.put(attribute.getKey(), attribute.getValue()));
    if (values.isEmpty()) {
      return List.of();
    }
    Map<String, String> failedChecks = new HashMap<>();
    CheckConfig.in(context.trace.state().configuration())
        .map(CheckConfig::name)
        .filter(check -> RED.equals(values.get(PREFIX + "-" + check)))
        .forEach(check -> failedChecks.put(PREFIX + "-" + check, check));
    return List.of(new Reason.Health(values, failedChecks));
  }

  /** Returns the attributes of a node that are red, or that lower its health. */
  private Stream<Entry<String, String>> findBadAttributes(NodeAssessment node) {
    return Stream.concat(
        partsOf(node.id())
            .filter(part -> part.score().isNegative())
            .flatMap(this::attributesBehind),
        context.attributesOf(node).entrySet().stream()
            .filter(
                each -> each.getKey().startsWith(PREFIX) && RED.equalsIgnoreCase(each.getValue())));
  }

  private Reason describeUnhealthy(List<NodeAssessment> nodes) {
    return new Noted(
        new About(Topic.UNHEALTHY, nodes.stream().map(NodeAssessment::name).toList()),
        describe(nodes.stream().flatMap(this::findBadAttributes)));
  }

  /** Names the unhealthy rival, if health is what decides a comparison with it. */
  Reason addRival(Reason comparison, NodeAssessment rival) {
    boolean isByHealth =
        comparison.find(Outscored.class).stream()
            .flatMap(scores -> scores.decisive().stream().limit(1).flatMap(scores::partsOf))
            .flatMap(part -> part.facts().stream())
            .anyMatch(
                fact -> context.conclusions.sources(fact, NodeHealth.class).findAny().isPresent());
    return isByHealth && findBadAttributes(rival).findAny().isPresent()
        ? new Reason.Outweighed(
            new Each(Map.of(rival.name(), describeUnhealthy(List.of(rival)))), comparison)
        : comparison;
  }

  /**
   * Returns that some nodes of a primitive are unhealthy, and why it stays there.
   *
   * @param place the reason for its place
   */
  Optional<Reason> explainStay(ResourceAssessment primitive, List<String> names, Reason place) {
    List<NodeAssessment> unhealthy =
        names.stream()
            .flatMap(name -> context.nodeNamed(name).stream())
            .filter(node -> findBadAttributes(node).findAny().isPresent())
            .toList();
    if (unhealthy.isEmpty()) {
      return Optional.empty();
    }
    Reason stay =
        findOption(primitive)
            .filter(option -> context.placements.findStay(primitive).isEmpty())
            .<Reason>map(option -> new Pair(option, Joint.ASIDE, place))
            .orElse(place);
    return Optional.of(new Pair(describeUnhealthy(unhealthy), Joint.EXPLAINED_BY, stay));
  }

  private Optional<Reason> findOption(ResourceAssessment primitive) {
    if (context.conclusions.facts(HealthColourScores.class).isEmpty()) {
      return Optional.of(Condition.HEALTH_IGNORED);
    }
    return context
        .factsAbout(context.outermost(primitive).id(), Resource.class, Resource::id)
        .filter(resource -> resource.isOn("allow-unhealthy-nodes"))
        .findFirst()
        .map(resource -> Condition.UNHEALTHY_NODES_ALLOWED);
  }
}
