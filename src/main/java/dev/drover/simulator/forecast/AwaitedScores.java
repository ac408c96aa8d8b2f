package dev.drover.simulator.forecast;

import dev.drover.model.Grouping;
import dev.drover.model.Role;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.util.List;
import java.util.stream.Stream;

/** Finds the promotions of a forecast that depend on scores which agents have yet to set. */
final class AwaitedScores {
  /** The lowest score that allows a promotion, so that it displaces no promoted instance. */
  private static final String ASSUMED_SCORE = "1";

  private record Instance(String primitive, String node, Role role) {
    String attribute() {
      return PromotionScoreAttribute.of(primitive);
    }
  }

  private final Forecast forecast;

  /** The instances of promotable clones that are active at the end. */
  private final List<Instance> instances;

  AwaitedScores(Forecast forecast) {
    this.forecast = forecast;
    instances =
        forecast.finalView().stream()
            .flatMap(view -> view.assessment().resources().stream())
            .flatMap(ResourceAssessment::selfAndDescendants)
            .filter(ResourceAssessment::promotable)
            .flatMap(ResourceAssessment::primitives)
            .flatMap(AwaitedScores::instancesOf)
            .distinct()
            .toList();
  }

  private static Stream<Instance> instancesOf(ResourceAssessment primitive) {
    return primitive.activeOn().stream()
        .map(node -> new Instance(primitive.baseName(), node, primitive.role()));
  }

  /** Returns the events by which each new instance gets its first score. */
  List<ScenarioEvent> assumeFirstScores() {
    return instances.stream()
        .filter(each -> isNew(each) && !hasScore(each))
        .<ScenarioEvent>map(each ->
            new ScenarioEvent.NodeEvent.AttributeChanged(
                each.node(), each.attribute(), ASSUMED_SCORE))
        .toList();
  }

  /** Returns the primitives that start on all their nodes, and are promoted by earlier scores. */
  List<String> findRescored() {
    return instances.stream().collect(Grouping.by(Instance::primitive)).values().stream()
        .filter(clone -> clone.stream().allMatch(each -> isNew(each) && hasScore(each)))
        .filter(clone -> clone.stream().map(Instance::role).distinct().count() > 1)
        .map(clone -> clone.get(0).primitive())
        .toList();
  }

  long countPromoted() {
    return instances.stream().filter(each -> each.role() == Role.PROMOTED).count();
  }

  private boolean isNew(Instance instance) {
    return forecast.starts(instance.primitive(), instance.node());
  }

  private boolean hasScore(Instance instance) {
    return forecast.finalState().status().findNode(instance.node()).stream()
        .anyMatch(node -> node.attributes().containsKey(instance.attribute()));
  }
}
