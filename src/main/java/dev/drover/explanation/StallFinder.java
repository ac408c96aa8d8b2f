package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.Resource;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.RememberedAttributes.Value;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a value that has stopped rising on all nodes. No check fails for that, so nothing moves.
 */
final class StallFinder {
  private final ExplanationContext context;
  private final Configuration configuration;

  StallFinder(ExplanationContext context) {
    this.context = context;
    this.configuration = context.trace.state().configuration();
  }

  /** Returns the stall that a check of a primitive, or that of a signer's follower, has shown. */
  Optional<Reason> find(ResourceAssessment primitive) {
    Stream<CheckConfig> own =
        context
            .factsAbout(primitive.id(), Resource.class, Resource::id)
            .flatMap(resource -> CheckConfig.in(resource.options()).stream());
    Stream<CheckConfig> ofFollowers =
        SignerConfig.in(configuration).stream()
            .filter(signer -> signer.resource().equals(primitive.baseName()))
            .flatMap(signer -> signer.checksIn(configuration).stream());
    return Stream.concat(own, ofFollowers).flatMap(check -> find(check).stream()).findFirst();
  }

  private Optional<Reason> find(CheckConfig check) {
    String attribute = check.attribute();
    if (attribute == null
        || check.advancesWithin().isZero()
        || !CheckConfig.isShared(attribute, configuration)) {
      return Optional.empty();
    }
    Duration longestPause =
        check.advancesWithin().plus(check.interval()).plus(check.publishInterval());
    return context.onlineNodes.stream()
        .flatMap(node -> findLastChange(node, attribute).stream())
        .max(Comparator.naturalOrder())
        .filter(time -> time < context.now().minus(longestPause).toEpochMilli())
        .map(time -> new Reason.Stalled(attribute, check.readsBlockTime(), time));
  }

  private Optional<Long> findLastChange(String node, String attribute) {
    ClusterMemory memory = context.trace.state().status().memory();
    Optional<String> present =
        context.nodeNamed(node).map(found -> context.attributesOf(found).get(attribute));
    return Optional.ofNullable(memory.attributes().get(node))
        .map(remembered -> remembered.values().get(attribute))
        .filter(value -> present.equals(Optional.of(value.text())))
        .map(value -> value.toPresentClock(memory.clockLag()))
        .map(Value::changedAt);
  }
}
