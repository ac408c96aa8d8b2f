package dev.drover.format.report.transition;

import dev.drover.format.report.BulletList;
import dev.drover.format.report.ChangeSummary;
import dev.drover.model.Role;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.PlannedChange.NodeChange;
import dev.drover.model.plan.PlannedChange.NodeChangeKind;
import dev.drover.model.plan.PlannedChange.ResourceChange;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StopReasons;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes planned changes as text, one line for each, in aligned columns. */
public final class ChangeReport {
  /** The first line of a report without changes. */
  private static final String NO_CHANGE = "Nothing that runs would change.";

  private final BulletList out;
  private int nameWidth = 5;
  private int detailWidth = 5;

  private ChangeReport(String heading, List<PlannedChange> changes) {
    out = new BulletList().startSection(heading);
    for (PlannedChange change : changes) {
      if (change instanceof ResourceChange resource) {
        updateWidths(resource);
      }
    }
  }

  /**
   * Widens the columns for a change. The name column grows by two more characters, as in
   * Pacemaker's summaries.
   */
  private void updateWidths(ResourceChange change) {
    int length = change.resource().length();
    if (length > nameWidth) {
      nameWidth = length + 2;
    }
    detailWidth = Math.max(detailWidth, detailText(change).length());
  }

  /** Writes the changes of a decision and its warnings; says so if there is no change. */
  public static String withWarnings(Decision decision) {
    return withWarnings(changesOf(decision), warnings(decision).toList());
  }

  /** Writes changes and warnings; says so if there is no change. */
  public static String withWarnings(List<PlannedChange> changes, List<String> warnings) {
    String summary = changes.isEmpty() ? NO_CHANGE : of(changes).stripTrailing();
    return Stream.concat(Stream.of(summary), warnings.stream()).collect(Collectors.joining("\n"));
  }

  /** Returns the changes of a decision, with the reasons that operators get. */
  public static List<PlannedChange> changesOf(Decision decision) {
    List<PlannedChange> changes = new ArrayList<>(ChangeSummary.of(decision));
    changes.replaceAll(new StopReasons(decision.assessment())::explain);
    decision
        .assessment()
        .primitives()
        .filter(ResourceAssessment::removed)
        .forEach(removed -> changes.replaceAll(change -> explainRemoval(change, removed)));
    return changes;
  }

  /** A removed clone is one resource with a role on each node. */
  private static PlannedChange explainRemoval(PlannedChange change, ResourceAssessment removed) {
    if (!(change instanceof ResourceChange stop && stop.resource().equals(removed.displayName()))) {
      return change;
    }
    Role role = removed.roles().getOrDefault(String.valueOf(stop.from()), stop.role());
    String reason = "removal from the configuration";
    return new ResourceChange(
        stop.kind(),
        stop.resource(),
        role,
        stop.nextRole(),
        stop.from(),
        null,
        stop.blocked(),
        reason);
  }

  /** Returns a line for each warning of a decision. */
  public static Stream<String> warnings(Decision decision) {
    return decision.assessment().warnings().stream().map(warning -> "warning: " + warning);
  }

  /** Writes the changes of a decision. */
  public static String of(Decision decision) {
    return of(ChangeSummary.of(decision));
  }

  /** Writes changes that were already determined. */
  static String of(List<PlannedChange> changes) {
    return of("Transition Summary", changes);
  }

  /** Lists changes below another heading. */
  public static String of(String heading, List<PlannedChange> changes) {
    ChangeReport report = new ChangeReport(heading, changes);
    for (PlannedChange change : changes) {
      if (change instanceof NodeChange node) {
        report.addLine(node);
      } else if (change instanceof ResourceChange resource) {
        report.addLine(resource);
      }
    }
    return report.out.toString();
  }

  /**
   * Adds a line for a node. A change without a reason was requested by the node itself and is
   * omitted.
   */
  private void addLine(NodeChange change) {
    if (change.reason() == null) {
      return;
    }
    String verb =
        change.kind() == NodeChangeKind.FENCE ? "Fence (" + change.method() + ")" : "Shutdown";
    String guest = change.container() == null ? "" : " (resource: " + change.container() + ")";
    out.addItem(verb + " " + change.node() + guest + " '" + change.reason() + "'");
  }

  private void addLine(ResourceChange change) {
    String details = detailText(change);
    out.addItem(
        padRight(change.kind().label(), 8)
            + "   "
            + padRight(change.resource(), nameWidth)
            + "   ( "
            + " ".repeat(detailWidth - details.length())
            + details
            + " )"
            + reasonText(change));
  }

  private static String reasonText(ResourceChange change) {
    if (change.reason() == null) {
      return change.blocked() ? "  blocked" : "";
    }
    return "  due to " + change.reason() + (change.blocked() ? " (blocked)" : "");
  }

  /**
   * Describes the nodes and roles of a change. Omits roles if the resource only starts or stops,
   * and does not repeat an unchanged node or role.
   */
  private static String detailText(ResourceChange change) {
    boolean withRole =
        change.role().compareTo(Role.STARTED) > 0
            || change.nextRole().compareTo(Role.UNPROMOTED) > 0;
    boolean sameRole = change.role() == change.nextRole();
    String role = change.role().label();
    String roles = role + " -> " + change.nextRole().label();
    String from = change.from();
    String to = change.to();
    if (from == null) {
      return withRole ? roles + " " + to : String.valueOf(to);
    }
    if (to == null || (sameRole && from.equals(to))) {
      return withRole ? role + " " + from : from;
    }
    if (sameRole) {
      return from + " -> " + to + (withRole ? " " + role : "");
    }
    return from.equals(to)
        ? roles + " " + from
        : role + " " + from + " -> " + change.nextRole().label() + " " + to;
  }

  private static String padRight(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.length()));
  }
}
