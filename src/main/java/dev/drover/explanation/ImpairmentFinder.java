package dev.drover.explanation;

import dev.drover.explanation.reason.Answer;
import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Arrived;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Impaired;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.Grouping;
import dev.drover.model.fact.Refuge;
import dev.drover.model.fact.StrandedService;
import dev.drover.model.plan.ResourceAssessment;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what is wrong with a resource that runs, which matters more than its place. */
final class ImpairmentFinder {
  private static final Set<State> RUNNING =
      Set.of(State.RUNS, State.RUNS_PARTLY, State.PROMOTED, State.UNPROMOTED);

  private final ExplanationContext context;
  private final String name;
  private final List<ResourceAssessment> primitives;

  ImpairmentFinder(ExplanationContext context, String name, List<ResourceAssessment> primitives) {
    this.context = context;
    this.name = name;
    this.primitives = primitives;
  }

  /** Returns an answer that begins with what is wrong; the same answer if nothing is. */
  Answer addTo(Answer place) {
    if (!RUNNING.contains(place.state())) {
      return place;
    }
    Reason present = place.reason() instanceof Arrived arrived ? arrived.reason() : place.reason();
    List<String> nodes = place.names().get(0);
    Optional<Reason> restart = context.checks.findRestart(name, primitives);
    if (restart.isPresent()) {
      return new Answer(
          name, place.state(), place.names(), before(restart.get(), present), place.needsChange());
    }
    Reason withRules = context.relatedRules.addTo(place.reason());
    if (place.state() == State.RUNS_PARTLY) {
      return place.because(withRules);
    }
    Optional<Reason> impairment =
        findSickness(place.subject(), nodes)
            .<Reason>map(sickness -> new Impaired(Joint.BUT, before(sickness, present)))
            .or(() ->
                context
                    .health
                    .explainStay(primitives.get(0), nodes, withRules)
                    .map(stay -> new Impaired(Joint.ALTHOUGH, stay)));
    if (impairment.isEmpty() && isUnmonitored(nodes)) {
      return place.because(new Pair(withRules, Joint.AND, Condition.NOT_MONITORED));
    }
    return place.because(impairment.orElse(withRules));
  }

  private boolean isUnmonitored(List<String> nodes) {
    return primitives.stream()
        .filter(each -> !Collections.disjoint(each.activeOn(), nodes))
        .allMatch(ResourceAssessment::maintenance);
  }

  private static Reason before(Reason trouble, Reason place) {
    return place.all().anyMatch(Condition.ALL_INSTANCES_RUN::equals)
        ? trouble
        : new Pair(trouble, Joint.ASIDE, place);
  }

  private Optional<Reason> findSickness(String subject, List<String> nodes) {
    // The instances of a clone have the same checks.
    Stream<ResourceAssessment> distinct =
        primitives.stream().collect(Grouping.by(ResourceAssessment::baseName)).values().stream()
            .map(instances -> instances.get(0));
    return context
        .checks
        .findFailing(subject, primitives)
        .or(() -> findLostNetwork(nodes))
        .or(() ->
            distinct.flatMap(each -> new StallFinder(context).find(each).stream()).findFirst());
  }

  /** Finds a node that has lost the clients' network, while no other one can take over. */
  private Optional<Reason> findLostNetwork(List<String> nodes) {
    return primitives.stream()
        .flatMap(each ->
            context.factsAbout(each.baseName(), StrandedService.class, StrandedService::resource))
        .filter(fact -> context.conclusions.lacks(fact.service(), Refuge.class, Refuge::service))
        .map(fact -> context.nodeName(fact.node()))
        .filter(nodes::contains)
        .findFirst()
        .map(Topic.WITHOUT_CLIENT_NETWORK::of);
  }
}
