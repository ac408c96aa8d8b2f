package dev.drover.change;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.report.ChangeSummary;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.model.DurationFormat;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.plan.Outage;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.PlannedChange.ResourceChangeKind;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastSummary;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.simulator.forecast.ChangeForecast;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a command shows of a forecast.
 *
 * @param changes what happens to resources and nodes
 * @param summary the changes and waits, for people
 * @param preview the same for programs
 * @param warnings those that follow the summary
 */
public record ChangeEffect(
    List<PlannedChange> changes, String summary, ChangePreview preview, List<String> warnings) {
  private static final String UNSETTLED = "the simulated cluster does not settle";
  private static final String UNKNOWN = "The actions are unknown.";
  private static final String AFTER_SCORES =
      "The agent then chooses where to promote. With equal scores, this would follow";

  /** Describes a forecast. */
  public static ChangeEffect of(ChangeForecast forecast) {
    return of(forecast, () -> {});
  }

  /** Does the same, and calls a check of the time limit before each service. */
  public static ChangeEffect of(ChangeForecast forecast, Runnable checkLimit) {
    Forecast complete = forecast.complete();
    List<Decision> decisions = complete.decisions();
    List<PlannedChange> changes = complete.changes();
    List<String> problems = decisions.stream().limit(1).flatMap(ChangeReport::warnings).toList();
    List<HandoverWait> waits =
        decisions.stream().flatMap(each -> HandoverPreview.waitsOf(each).stream()).toList();
    List<String> warnings = new ArrayList<>();
    waits.stream()
        .map(HandoverWait::resource)
        .distinct()
        .flatMap(signer -> forecast.expected().findStalledHandover(signer).stream())
        .forEach(stalled -> warnings.add("warning: " + stalled.cause()));
    forecast.explainIneffectiveEnabling().forEach(cause -> warnings.add("warning: " + cause));
    ForecastSummary end;
    if (complete.hasSettled()) {
      String doubt =
          forecast.findPendingFencing().map(node -> node + " is not fenced yet").orElse(null);
      end = new ForecastSummary(forecast.expected().outages(checkLimit), doubt, null);
    } else {
      end = new ForecastSummary(List.of(), UNSETTLED, null);
      warnings.add("warning: " + UNSETTLED);
    }
    ChangePreview all = ChangePreview.of(changes, problems);
    return new ChangeEffect(
        changes,
        ChangeReport.withWarnings(changes, problems) + describe(waits) + describeOpenEnds(forecast),
        new ChangePreview(all.hasActions(), all.disturbed(), problems, forecast.newDefeats(), end),
        warnings);
  }

  /**
   * Describes what a cluster is about to do, which waiting commands poll. A handover counts as an
   * action until it is overdue.
   */
  public static ChangeEffect ofPendingActions(
      TransitionPlanner planner, ClusterState present, Instant now) {
    ClusterState state = HandoverPreview.withRecords(present, now);
    Decision next = planner.plan(state, now).decision();
    List<HandoverWait> waits = HandoverPreview.waitsOf(next);
    Decision unblocked =
        waits.isEmpty()
            ? next
            : planner.plan(HandoverPreview.afterWaits(state, next), now).decision();
    ChangePreview all = ChangePreview.of(unblocked, List.of());
    boolean isOverdue = !waits.isEmpty() && waits.stream().allMatch(wait -> wait.isOverdue(now));
    boolean hasActions =
        (all.hasActions() && !isOverdue)
            || !ChangeSummary.of(next).stream().allMatch(ChangeEffect::isBlockedGain);
    List<String> disturbed =
        Stream.concat(
                ChangePreview.of(next, List.of()).disturbed().stream(), all.disturbed().stream())
            .distinct()
            .toList();
    List<DefeatedRequest> defeated =
        Stream.concat(
                waits.stream().filter(wait -> wait.isOverdue(now)).map(DefeatedRequest::of),
                unblocked.explanation().defeatedRequests().stream())
            .toList();
    return new ChangeEffect(
        ChangeSummary.of(unblocked),
        ChangeReport.withWarnings(unblocked) + describe(waits),
        new ChangePreview(
            hasActions,
            disturbed,
            all.warnings(),
            defeated,
            new ForecastSummary(List.of(), null, null)),
        HandoverPreview.findObstacles(state, next, now).stream().map("warning: "::concat).toList());
  }

  /** Describes a change of which not even the first actions are known. Waiting commands go on. */
  public static ChangeEffect unknown(String cause) {
    ForecastSummary forecast = new ForecastSummary(List.of(), cause, null);
    return new ChangeEffect(
        List.of(),
        UNKNOWN,
        new ChangePreview(true, List.of(), List.of(), List.of(), forecast),
        List.of("warning: " + cause));
  }

  public boolean isUnknown() {
    return changes.isEmpty() && preview.hasActions() && forecast().uncertainty() != null;
  }

  /** The start or promotion of a waiting signer is such a change. */
  private static boolean isBlockedGain(PlannedChange change) {
    return change instanceof ResourceChange resource
        && resource.blocked()
        && (resource.kind() == ResourceChangeKind.START
            || resource.kind() == ResourceChangeKind.PROMOTE);
  }

  private static String describe(List<HandoverWait> waits) {
    return paragraph(
        waits.stream()
            .map(wait ->
                "%s first waits on %s for its handover: a margin of %s, and a new block"
                    .formatted(wait.resource(), wait.node(), DurationFormat.format(wait.margin())))
            .distinct()
            .toList());
  }

  /** Says what depends on the order of reports, or on the choice of an agent. */
  private static String describeOpenEnds(ChangeForecast forecast) {
    List<String> lines = new ArrayList<>();
    forecast.rivals().forEach(rival -> lines.add(rival.describe()));
    for (String primitive : forecast.findRescored()) {
      lines.add(
          "All instances of %s start anew, so its agent may choose another one to promote"
              .formatted(primitive));
    }
    if (!forecast.afterScores().isEmpty()) {
      lines.add(ChangeReport.of(AFTER_SCORES, forecast.afterScores()).stripTrailing());
    }
    return paragraph(lines);
  }

  private static String paragraph(List<String> lines) {
    return lines.isEmpty() ? "" : "\n\n" + String.join("\n", lines);
  }

  public ForecastSummary forecast() {
    return Objects.requireNonNull(preview.forecast());
  }

  public ChangeEffect withForecast(ForecastSummary forecast) {
    return new ChangeEffect(
        changes,
        summary,
        new ChangePreview(
            preview.hasActions(),
            preview.disturbed(),
            preview.warnings(),
            preview.defeated(),
            forecast),
        warnings);
  }

  public ChangeEffect withWarnings(List<String> more) {
    return new ChangeEffect(
        changes, summary, preview, Stream.concat(warnings.stream(), more.stream()).toList());
  }

  /** Returns a warning for each request that a hold prevents. */
  public List<String> describeDefeats() {
    return preview.defeated().stream()
        .filter(request -> !request.isSigning())
        .map(DefeatedRequest::toWarning)
        .toList();
  }

  /** Returns a warning for each service that moves to a node where it is not expected to work. */
  public List<String> describeUnfitTargets() {
    return forecast().outages().stream()
        .filter(Outage::isTargetUnfit)
        .map(outage -> "warning: " + outage.describe())
        .toList();
  }

  /** Lists the changes, waits and warnings for people. */
  public String text() {
    return summary + paragraph(warnings);
  }

  /** Returns the data for programs, with further warnings. */
  public ChangePreview toPreview(List<String> otherWarnings) {
    List<String> all =
        Stream.of(preview.warnings(), warnings, otherWarnings).flatMap(List::stream).toList();
    return new ChangePreview(
        preview.hasActions(), preview.disturbed(), all, preview.defeated(), preview.forecast());
  }

  /** Returns the response that shows the effect, followed by further warnings. */
  public CommandResponse toResponse(List<String> otherWarnings) {
    return toPreview(otherWarnings).toResponse(withWarnings(otherWarnings).text());
  }
}
