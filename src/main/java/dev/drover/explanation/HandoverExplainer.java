package dev.drover.explanation;

import dev.drover.explanation.StoppedResourceExplainer.StopReason;
import dev.drover.explanation.reason.Reason;
import dev.drover.model.Role;
import dev.drover.model.fact.AwaitsHandover;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.Signer;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.fact.WaitsForRole;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.signer.HandoverWait;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the handover that a primitive waits for: its own, or that of a signer that it runs with.
 */
final class HandoverExplainer {

  private final ExplanationContext context;

  HandoverExplainer(ExplanationContext context) {
    this.context = context;
  }

  /** Returns the handover that keeps a primitive from a role. An overdue one may never end. */
  Optional<StopReason> findWait(ResourceAssessment primitive, Role role) {
    return context.decision.executionPolicy().timedWaits().handovers().stream()
        .filter(wait -> context.isPlacedOn(primitive.id(), wait.node()))
        .filter(
            wait -> isSigner(primitive, wait) ? wait.role() == role : startsWith(primitive, wait))
        .max(Comparator.comparing(wait -> isSigner(primitive, wait)))
        .map(wait -> explain(primitive, wait));
  }

  private static boolean isSigner(ResourceAssessment primitive, HandoverWait wait) {
    return primitive.baseName().equals(wait.resource());
  }

  /** Whether a primitive waits as well, so that the signer's follower can keep its node. */
  private boolean startsWith(ResourceAssessment primitive, HandoverWait wait) {
    return Stream.concat(
            context.applyingTo(primitive.id(), StartNotAllowed.class, StartNotAllowed::resource),
            context.factsAbout(primitive.id(), RoleBlocked.class, RoleBlocked::resource))
        .flatMap(this::findSignersBehind)
        .anyMatch(wait.resource()::equals);
  }

  /** Whether a fact withholds a role only for as long as a signer waits. */
  boolean isCausedByHandover(Object hold) {
    return findSignersBehind(hold).findAny().isPresent();
  }

  private Stream<String> findSignersBehind(Object hold) {
    return Stream.concat(
        context.conclusions.sources(hold, AwaitsHandover.class).map(AwaitsHandover::resource),
        context
            .conclusions
            .sources(hold, WaitsForRole.class)
            .flatMap(wait -> context.conclusions.sources(wait, Signer.class))
            .map(Signer::resource));
  }

  private StopReason explain(ResourceAssessment primitive, HandoverWait wait) {
    Reason reason =
        new Reason.AwaitsBlock(wait, isSigner(primitive, wait))
            .citing(
                context
                    .factsAbout(wait.resource(), AwaitsHandover.class, AwaitsHandover::resource)
                    .toList());
    return wait.isOverdue(context.trace.now())
        ? StopReason.stopped(
            reason.advising(RemedyKind.AWAIT_BLOCK.of(wait.resource(), wait.node())))
        : StopReason.starting(reason);
  }
}
