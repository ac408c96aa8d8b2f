package dev.drover.change;

import dev.drover.format.DurationFormat;
import dev.drover.format.report.ChangeSummary;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.HandoverWait;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.PlannedChange.ResourceChangeKind;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.simulator.preview.DecisionFunction;
import dev.drover.simulator.preview.HandoverPreview;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the cluster does about a changed state, including what follows the handover of a signer. */
public final class ChangeEffect {

  private final Decision first;
  private final Decision complete;
  private final List<String> obstacles;
  private final Instant now;

  private ChangeEffect(Decision first, Decision complete, List<String> obstacles, Instant now) {
    this.first = first;
    this.complete = complete;
    this.obstacles = obstacles;
    this.now = now;
  }

  /** Decides about a state, and once more if a signer has to wait. */
  public static ChangeEffect of(DecisionFunction scheduler, ClusterState changed, Instant now) {
    ClusterState state = HandoverPreview.withRecords(changed, now);
    Decision first = scheduler.decide(state, now);
    Decision complete =
        HandoverPreview.waitsOf(first).isEmpty()
            ? first
            : scheduler.decide(HandoverPreview.afterWaits(state, first), now);
    List<String> obstacles =
        HandoverPreview.findObstacles(state, first, now).stream().map("warning: "::concat).toList();
    return new ChangeEffect(first, complete, obstacles, now);
  }

  /** Returns the decision that the cluster would make if no signer had to wait. */
  public Decision decision() {
    return complete;
  }

  /** Lists the changes and the waits for people. */
  public String text() {
    List<String> waits =
        HandoverPreview.waitsOf(first).stream()
            .map(
                wait ->
                    "%s first waits on %s for its handover: a margin of %s, and a new block"
                        .formatted(
                            wait.resource(), wait.node(), DurationFormat.format(wait.margin())))
            .toList();
    return ChangeReport.withWarnings(complete) + paragraph(waits) + paragraph(obstacles);
  }

  /** The start or promotion of a waiting signer is such a change. */
  private static boolean isBlockedGain(PlannedChange change) {
    return change instanceof ResourceChange resource
        && resource.blocked()
        && (resource.kind() == ResourceChangeKind.START
            || resource.kind() == ResourceChangeKind.PROMOTE);
  }

  private static String paragraph(List<String> lines) {
    return lines.isEmpty() ? "" : "\n\n" + String.join("\n", lines);
  }

  /** Returns the data for programs. A handover counts as an action until it is overdue. */
  public ChangePreview toPreview(List<String> otherWarnings) {
    ChangePreview all =
        ChangePreview.of(
            complete, Stream.concat(obstacles.stream(), otherWarnings.stream()).toList());
    List<HandoverWait> waits = HandoverPreview.waitsOf(first);
    if (waits.isEmpty()) {
      return all;
    }
    ChangePreview atOnce = ChangePreview.of(first, List.of());
    return new ChangePreview(
        !ChangeSummary.of(first).stream().allMatch(ChangeEffect::isBlockedGain)
            || (all.hasActions() && waits.stream().anyMatch(wait -> !wait.isOverdue(now))),
        Stream.concat(atOnce.disturbed().stream(), all.disturbed().stream()).distinct().toList(),
        all.warnings(),
        waits.stream().filter(wait -> wait.isOverdue(now)).map(DefeatedRequest::of).toList());
  }

  /**
   * Returns the requests that a change makes, and that holds prevent.
   *
   * @param before decides about the state before the change; called only if a request is defeated
   */
  public static List<DefeatedRequest> findNewDefeats(Supplier<Decision> before, Decision after) {
    List<DefeatedRequest> all = after.explanation().defeatedRequests();
    if (all.isEmpty()) {
      return all;
    }
    try {
      List<DefeatedRequest> known = before.get().explanation().defeatedRequests();
      return all.stream().filter(each -> !each.isAmong(known)).toList();
    } catch (InvalidRulesException repairedByChange) {
      return all;
    }
  }

  /** Returns the response that shows the effect, followed by further warnings. */
  public CommandResponse toResponse(List<String> otherWarnings) {
    return toResponse(otherWarnings, List.of());
  }

  /** Returns the same, and tells programs which requests are defeated. */
  public CommandResponse toResponse(List<String> otherWarnings, List<DefeatedRequest> defeated) {
    return toPreview(otherWarnings)
        .withDefeats(defeated)
        .toResponse(text() + paragraph(otherWarnings));
  }
}
