package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.format.report.ClusterStatusData.FailCountEntry;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.PairTakeover;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the status of a running cluster as JSON. The structure is as stable as that of {@link
 * DecisionJson}. Its schema is docs/schema/status-output.schema.json.
 */
public final class ClusterStatusJson {
  /** The version of the structure, which every document contains. */
  private static final int FORMAT = 1;

  private final JsonObjectWriter json;

  private ClusterStatusJson(JsonObjectWriter json) {
    this.json = json;
  }

  /** Writes the complete status. */
  public static String of(ClusterStatusData data) {
    return of(data, List.of(), null);
  }

  /** Writes the complete status, the changes of services, and the readiness unless it is null. */
  public static String of(
      ClusterStatusData data, List<ServiceChange> changes, @Nullable ClusterReadiness readiness) {
    return JsonObjectWriter.toJson(json -> {
      ClusterStatusJson writer = new ClusterStatusJson(json);
      writer.write(data);
      if (!changes.isEmpty()) {
        json.writeList("serviceChanges", changes, writer::write);
      }
      ReadinessJson.writeMember(json, readiness);
    });
  }

  /** Writes only fail counts. */
  public static String ofFailCounts(List<FailCountEntry> counts) {
    return JsonObjectWriter.toDocument(
        FORMAT, json -> json.writeList("failures", counts, new ClusterStatusJson(json)::write));
  }

  /** Writes only what is wrong, and the readiness unless it is null. */
  public static String ofProblems(
      List<ClusterProblem> problems, @Nullable ClusterReadiness readiness) {
    return JsonObjectWriter.toJson(json -> {
      json.writeList("problems", problems, new ClusterStatusJson(json)::write);
      ReadinessJson.writeMember(json, readiness);
    });
  }

  private void write(ClusterStatusData data) throws IOException {
    json.writeNumber("format", FORMAT);
    json.writeText("cluster", data.cluster());
    json.writeText("coordinator", data.leader());
    json.startObject("votes");
    json.writeNumber("present", data.votes().present());
    json.writeNumber("expected", data.votes().expected());
    json.writeTexts("unlisted", data.votes().unlisted());
    json.writeTexts("withoutVote", data.votes().withoutVote());
    json.endObject();
    PairTakeover pair = data.pair();
    if (pair != null) {
      PairTakeoverReport.write(json, pair);
    }
    writeTime("updated", data.updated());
    writeTime("changed", data.changed());
    json.writeText("changedBy", data.changedBy());
    json.startObject("status");
    new AssessmentJson(json, AssessmentQueries.of(data.assessment(), true)).write();
    json.endObject();
    json.writeList("failedOperations", data.failedOperations(), this::write);
    json.writeList("failures", data.failCounts(), this::write);
    CheckStateReport.writeMember(json, data.checks());
    json.writeList("fencing", data.fencingHistory(), this::write);
    json.writeTexts("changes", data.changedByCommands());
    json.writeList("stops", data.stops(), this::write);
    json.writeList("daemons", data.daemons(), this::write);
    json.writeTexts("warnings", data.warnings());
    json.writeList("problems", data.problems(), this::write);
    StoppedResourceReport.writeMember(json, data.stoppedResources());
  }

  private void write(ClusterProblem problem) throws IOException {
    json.writeText("id", problem.id());
    json.writeText("severity", DecisionJson.toKebabCase(problem.severity()));
    json.writeText("subject", problem.subject());
    json.writeText("sentence", problem.sentence());
    json.writeText("command", ShellCommand.forPrograms(ShellCommand.of(problem.remedy())));
  }

  private void write(ServiceChange change) throws IOException {
    json.writeText("service", change.service());
    writeTime("at", change.at());
  }

  private void write(FailedOperation failed) throws IOException {
    json.writeText("node", failed.node());
    json.writeText("resource", failed.resource());
    json.writeText("operation", failed.operation().text());
    json.writeNumber("intervalMs", failed.intervalMs());
    json.writeNumber("status", failed.result().status());
    json.writeNumber("exitCode", failed.result().exitCode());
    json.writeText(
        "exitReason", failed.result().reason().isEmpty() ? null : failed.result().reason());
    writeTime("at", failed.at());
  }

  private void write(ClusterStatusData.StopEntry stop) throws IOException {
    json.writeText("subject", stop.subject());
    json.writeText("option", stop.option());
    json.writeText("value", stop.value());
    json.writeText("sentence", stop.sentence());
    json.writeText("by", stop.by());
    writeTime("at", stop.at());
  }

  private void write(FailCountEntry count) throws IOException {
    json.writeText("node", count.node());
    json.writeText("resource", count.resource());
    json.writeText("count", count.count().toString());
    writeTime("last", count.last());
  }

  private void write(FencingReportEntry entry) throws IOException {
    json.writeText("target", entry.target());
    json.writeText("action", entry.action());
    json.writeText("state", DecisionJson.toKebabCase(entry.state()));
    json.writeText("askedBy", entry.requestedBy());
    json.writeText("device", entry.device());
    writeTime("at", entry.at());
    json.writeText("detail", entry.detail().isEmpty() ? null : entry.detail());
  }

  private void write(ClusterStatusData.DaemonState daemon) throws IOException {
    json.writeText("node", daemon.node());
    json.writeText("state", daemon.state());
    json.writeText("version", daemon.version());
    if (!daemon.links().isEmpty()) {
      json.writeList("links", daemon.links(), this::write);
    }
  }

  private void write(ClusterStatusData.LinkState link) throws IOException {
    json.writeText("address", link.address());
    json.writeText("state", link.isUp() ? "up" : "down");
    writeTime("since", link.since());
  }

  /** Writes a time in UTC, in ISO 8601 format. */
  private void writeTime(String name, @Nullable Instant time) throws IOException {
    json.writeText(name, time == null ? null : time.toString());
  }
}
