package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Remedies;
import dev.drover.model.fact.BlockingFailure;
import dev.drover.model.fact.FailureTimeout;
import dev.drover.model.fact.OtherSignerDetected;
import dev.drover.model.fact.RecordedFailCount;
import dev.drover.model.fact.RetryAt;
import dev.drover.model.plan.StateReference;
import dev.drover.model.problem.Remedy;
import dev.drover.model.status.InstanceName;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out when the cluster tries a failed resource again without an operator. */
final class NextAttemptFinder {
  private final ExplanationContext context;

  NextAttemptFinder(ExplanationContext context) {
    this.context = context;
  }

  /** Returns the next attempt of each resource whose failures are behind a reason. */
  Stream<Remedy> findFor(Reason reason) {
    return context.citations.referencesOf(reason).stream()
        .filter(reference -> reference.kind() == StateReference.Kind.FAILURES)
        .map(reference -> InstanceName.primitiveOf(reference.owner()))
        .distinct()
        .filter(this::runsNowhereAndMayStart)
        .flatMap(primitive -> find(primitive).stream());
  }

  private boolean runsNowhereAndMayStart(String primitive) {
    return context.conclusions.lacks(
            primitive, OtherSignerDetected.class, OtherSignerDetected::resource)
        && context.primitivesNamed(primitive).stream().allMatch(each -> each.activeOn().isEmpty());
  }

  private Optional<Remedy> find(String primitive) {
    Stream<Long> retries =
        context.factsAbout(primitive, RetryAt.class, RetryAt::resource).map(RetryAt::time);
    Stream<Long> expiries =
        context
            .factsAbout(primitive, FailureTimeout.class, FailureTimeout::resource)
            .flatMap(this::findExpiry);
    return Stream.concat(retries, expiries)
        .min(Comparator.naturalOrder())
        .map(time ->
            Remedies.awaitAttempt(
                primitive, Math.min(time, FactExplainer.LATEST_TIME) * 1000, context.style));
  }

  private Stream<Long> findExpiry(FailureTimeout timeout) {
    String node = timeout.node();
    boolean isKept =
        context
            .factsAbout(timeout.resource(), BlockingFailure.class, BlockingFailure::resource)
            .anyMatch(failure -> failure.node().equals(node));
    if (isKept || context.nodeNamed(context.nodeName(node)).filter(context::isUsable).isEmpty()) {
      return Stream.empty();
    }
    return context
        .factsAbout(timeout.resource(), RecordedFailCount.class, RecordedFailCount::baseName)
        .filter(count -> count.node().equals(node) && count.lastFailure() > 0)
        .map(count -> count.lastFailure() + timeout.seconds());
  }
}
