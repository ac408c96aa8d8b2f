package dev.drover.scheduler.explanation;

import dev.drover.model.fact.AwaitsHandover;
import java.util.Comparator;
import dev.drover.model.fact.DeferredDisplacement;
import dev.drover.model.plan.HandoverWait;
import java.util.Optional;
import dev.drover.scheduler.explanation.reason.Reason;
import dev.drover.scheduler.explanation.reason.Remedy;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.Role;
import dev.drover.scheduler.explanation.StoppedResourceExplainer.StopReason;

/** Finds the handover that a primitive waits for: its own, or that of a signer that it runs with. */
final class HandoverExplainer {

  private final ExplanationContext context;

  HandoverExplainer(ExplanationContext context) { this.context = context; }

  /** Returns the handover that keeps a primitive from a role. An overdue one may never end. */
  Optional<StopReason> findWait(ResourceAssessment primitive, Role role) {
    return context.decision.executionPolicy().timedWaits().handovers().stream()
        .filter(wait -> context.isPlacedOn(primitive.id(), wait.node()))
        .filter(wait -> isSigner(primitive, wait) ? wait.role() == role : startsWith(primitive, wait))
        .max(Comparator.comparing(wait -> isSigner(primitive, wait)))
        .map(wait -> explain(primitive, wait));
  }

  private static boolean isSigner(ResourceAssessment primitive, HandoverWait wait) {
    return primitive.baseName().equals(wait.resource());
  }

  /** Whether a primitive waits as well, so that the signer's follower can keep its node. */
  private boolean startsWith(ResourceAssessment primitive, HandoverWait wait) {
    return context.applyingTo(primitive.id(), DeferredDisplacement.class, DeferredDisplacement::resource)
        .flatMap(deferred -> context.conclusions.sources(deferred, AwaitsHandover.class))
        .anyMatch(awaited -> awaited.resource().equals(wait.resource()));
  }

  private StopReason explain(ResourceAssessment primitive, HandoverWait wait) {
    Reason reason = new Reason.AwaitsBlock(wait, isSigner(primitive, wait))
        .citing(context.factsAbout(wait.resource(), AwaitsHandover.class, AwaitsHandover::resource).toList());
    return wait.isOverdue(context.trace.now())
        ? StopReason.stopped(reason.advising(Remedy.Kind.AWAIT_BLOCK, wait.resource(), wait.node()))
        : StopReason.starting(reason);
  }
}
