package dev.drover.format.report;

import dev.drover.format.Prose;
import dev.drover.format.report.AssessmentReport.ResourceInstanceTotals;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.PairTakeover;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the status of a running cluster as text, in the layout of Pacemaker's {@code crm_mon}. */
public final class ClusterStatusReport {
  /** Lists the sections that appear only on request. */
  public enum Detail {
    /** The fail counts of all resources on all nodes, and all failed operations. */
    FAILURES,
    /** All health checks, however many there are. */
    CHECKS,
    /** The complete fencing history. */
    FENCING,
    /** The changes that commands made in addition to the configuration file. */
    CHANGES,
    /** What each fault would do to each service. */
    READINESS
  }

  /** Lists the parts that can be shown alone. */
  public enum Part {
    /** The summary and the daemons. */
    QUORUM,
    /** Pending and past fencing. */
    FENCING,
    RESOURCES
  }

  private final ClusterStatusData data;
  private final StringBuilder text = new StringBuilder();

  private ClusterStatusReport(ClusterStatusData data) {
    this.data = data;
  }

  /** Writes the status with the requested details. */
  public static String of(ClusterStatusData data, Set<Detail> details) {
    return of(data, details, null);
  }

  /** Writes the same, and the readiness unless it is null. */
  public static String of(
      ClusterStatusData data, Set<Detail> details, @Nullable ClusterReadiness readiness) {
    ClusterStatusReport report = new ClusterStatusReport(data);
    report.text.append(ReadinessReport.withProblems(data.problems(), readiness));
    if (readiness != null) {
      report.text.append(TakeoverReport.of(readiness, data.problems()));
    }
    report.text.append('\n');
    report.text.append("Cluster name: ").append(data.cluster()).append('\n');
    report.writeSummary();
    String notice = AssessmentReport.managementNotice(data.assessment()).stripTrailing();
    if (!notice.isEmpty()) {
      report.text.append(notice).append('\n');
    }
    AssessmentQueries queries = AssessmentQueries.of(data.assessment(), true);
    BulletList nodes = new BulletList();
    NodeSection.write(queries, nodes);
    report.writeSection(nodes);
    report.writeResources(queries);
    report.writeSection(StoppedResourceReport.of(data.stoppedResources()));
    report.writeList(
        "Health Checks", CheckStateReport.lines(data.checks(), details.contains(Detail.CHECKS)));
    PairTakeover pair = data.pair();
    report.writeList("Takeover", pair == null ? List.of() : PairTakeoverReport.lines(pair));
    report.writeList("Left Running", LeftRunningReport.lines(data.assessment()));
    if (details.contains(Detail.FAILURES)) {
      report.writeFailCounts();
    }
    report.writeFailedOperations(details.contains(Detail.FAILURES));
    report.writeFailedFencing();
    report.writeFencing(details.contains(Detail.FENCING));
    report.writeList(
        "Stops and Maintenance",
        data.stops().stream().map(ClusterStatusData.StopEntry::line).toList());
    if (details.contains(Detail.CHANGES)) {
      report.writeList("Overrides", data.changedByCommands());
    } else {
      report.writeList("Temporary Overrides", data.temporaryChanges());
    }
    if (readiness != null && details.contains(Detail.READINESS)) {
      report.writeList("Failover Readiness", ReadinessReport.listPredictions(readiness));
      report.writeList("Takeover Nodes", TakeoverReport.listAll(readiness));
      report.writeList("Examinations", ExaminationReport.listAll(readiness.examinations()));
    }
    report.writeDaemons();
    return report.text.toString();
  }

  /** Writes one part of the status; nothing if it is empty. */
  public static String ofPart(ClusterStatusData data, Part part) {
    ClusterStatusReport report = new ClusterStatusReport(data);
    switch (part) {
      case QUORUM -> {
        report.writeSummary();
        report.writeDaemons();
      }
      case FENCING -> report.writeFencing(true);
      case RESOURCES -> report.writeResources(AssessmentQueries.of(data.assessment(), true));
    }
    return report.text.toString().stripLeading();
  }

  /** A member that waits for another one has not read its copy of the state yet. */
  private boolean isConfigurationKnown() {
    return data.leader() != null || !data.assessment().nodes().isEmpty();
  }

  private void writeResources(AssessmentQueries queries) {
    BulletList resources = new BulletList();
    if (isConfigurationKnown()) {
      ResourceSection.write(queries, resources);
    }
    writeSection(resources);
  }

  private void writeDaemons() {
    writeList(
        "Daemon Status", data.daemons().stream().map(ClusterStatusReport::daemonLine).toList());
  }

  private void writeSummary() {
    ClusterAssessment assessment = data.assessment();
    BulletList out = new BulletList().startSection("Cluster Summary");
    String leader = data.leader() == null ? "none" : data.leader();
    out.addItem(
        "Leader: %s - partition %s (%d of %s)"
            .formatted(
                leader,
                quorumText(),
                data.votes().present(),
                Prose.count(data.votes().expected(), "vote")));
    out.addItem("Last updated: " + AssessmentReport.date(data.updated()));
    Instant changed = data.changed();
    if (changed != null) {
      String by = data.changedBy() == null ? "" : " by " + data.changedBy();
      out.addItem("Last change:  " + AssessmentReport.date(changed) + by);
    }
    if (isConfigurationKnown()) {
      out.addItem(Prose.count(assessment.nodes().size(), "node") + " configured");
      out.addItem(instanceText(ResourceInstanceTotals.of(assessment)));
    } else {
      out.addItem("Nodes and resources: unknown until there is a leader");
    }
    text.append(out);
  }

  private String quorumText() {
    if (data.assessment().quorate()) {
      return "with quorum";
    }
    boolean lacksOnlyLeader =
        data.leader() == null && data.votes().present() >= data.votes().majority();
    return lacksOnlyLeader ? "WITHOUT quorum until a leader is elected" : "WITHOUT quorum";
  }

  private static String instanceText(ResourceInstanceTotals count) {
    List<String> restrictions = new ArrayList<>();
    if (count.disabled() > 0) {
      restrictions.add(count.disabled() + " DISABLED");
    }
    if (count.blocked() > 0) {
      restrictions.add(count.blocked() + " BLOCKED from further action due to failure");
    }
    return Prose.count(count.all(), "resource instance")
        + " configured"
        + (restrictions.isEmpty() ? "" : " (" + String.join(", ", restrictions) + ")");
  }

  private void writeFailCounts() {
    Map<String, List<String>> byNode = new LinkedHashMap<>();
    for (ClusterStatusData.FailCountEntry count : data.failCounts()) {
      byNode.computeIfAbsent(count.node(), node -> new ArrayList<>()).add(count.line());
    }
    BulletList out = new BulletList().startSection("Migration Summary");
    if (byNode.isEmpty()) {
      out.addItem("No failures");
    }
    byNode.forEach((node, lines) -> {
      out.openList("Node: " + node);
      lines.forEach(out::addItem);
      out.closeList();
    });
    writeSection(out);
  }

  /** Writes the failed operations. The short status does not repeat those among its problems. */
  private void writeFailedOperations(boolean isComplete) {
    Set<String> reported =
        data.problems().stream().map(ClusterProblem::subject).collect(Collectors.toSet());
    writeList(
        "Failed Resource Actions",
        data.failedOperations().stream()
            .filter(
                each -> isComplete || !reported.contains(InstanceName.primitiveOf(each.resource())))
            .map(FailedOperation::line)
            .toList());
  }

  private void writeFailedFencing() {
    List<FencingReportEntry> history = data.fencingHistory();
    writeList(
        "Failed Fencing Actions",
        history.stream()
            .filter(entry -> FencingReportEntry.isUnresolvedFailure(entry, history))
            .map(FencingReportEntry::line)
            .toList());
  }

  private void writeFencing(boolean withHistory) {
    List<FencingReportEntry> history = data.fencingHistory();
    writeList(
        "Pending Fencing Actions",
        history.stream()
            .filter(entry -> entry.state() == FencingReportEntry.State.PENDING)
            .map(FencingReportEntry::line)
            .toList());
    if (withHistory) {
      writeList("Fencing History", history.stream().map(FencingReportEntry::line).toList());
    }
  }

  private static String daemonLine(ClusterStatusData.DaemonState daemon) {
    String version = daemon.version() == null ? "" : " (" + daemon.version() + ")";
    String down =
        daemon.links().stream()
            .filter(link -> !link.isUp())
            .map(link ->
                "; %s down since %s".formatted(link.address(), AssessmentReport.date(link.since())))
            .collect(Collectors.joining());
    return daemon.node() + ": " + daemon.state() + version + down;
  }

  /** Writes a section, unless it is empty. */
  private void writeList(String title, List<String> lines) {
    if (!lines.isEmpty()) {
      BulletList out = new BulletList().startSection(title);
      lines.forEach(out::addItem);
      writeSection(out);
    }
  }

  private void writeSection(BulletList out) {
    writeSection(out.toString());
  }

  private void writeSection(String lines) {
    if (!lines.isEmpty()) {
      text.append('\n').append(lines);
    }
  }
}
