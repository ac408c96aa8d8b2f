package dev.drover.explanation.signer;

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
public final class HandoverExplainer {

  /** The reason for a wait. An overdue one may never end. */
  public record Wait(Reason reason, boolean isOverdue) {}

  private final ExplainedDecision context;

  public HandoverExplainer(ExplainedDecision context) {
    this.context = context;
  }

  /** Returns the handover that keeps a primitive from a role. */
  public Optional<Wait> findWait(ResourceAssessment primitive, Role role) {
    return context.handoverWaits().stream()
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
  public boolean isCausedByHandover(Object hold) {
    return findSignersBehind(hold).findAny().isPresent();
  }

  private Stream<String> findSignersBehind(Object hold) {
    return Stream.concat(
        context.sourcesOf(hold, AwaitsHandover.class).map(AwaitsHandover::resource),
        context
            .sourcesOf(hold, WaitsForRole.class)
            .flatMap(wait -> context.sourcesOf(wait, Signer.class))
            .map(Signer::resource));
  }

  private Wait explain(ResourceAssessment primitive, HandoverWait wait) {
    Reason reason =
        new Reason.AwaitsBlock(wait, isSigner(primitive, wait))
            .citing(
                context
                    .factsAbout(wait.resource(), AwaitsHandover.class, AwaitsHandover::resource)
                    .toList());
    return wait.isOverdue(context.now())
        ? new Wait(reason.advising(RemedyKind.AWAIT_BLOCK.of(wait.resource(), wait.node())), true)
        : new Wait(reason, false);
  }
}
