package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.format.report.ReadinessReport.Risk;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.status.ClusterReadiness;
import dev.drover.model.status.ClusterReadiness.Limitation;
import dev.drover.model.status.ExaminationState;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.FaultPrediction;
import dev.drover.model.status.ServiceReadiness;
import dev.drover.model.status.TakeoverRecord;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the member {@code readiness} of the status. */
public final class ReadinessJson {
  private final JsonObjectWriter json;

  private ReadinessJson(JsonObjectWriter json) {
    this.json = json;
  }

  static void writeMember(JsonObjectWriter json, @Nullable ClusterReadiness readiness)
      throws IOException {
    if (readiness != null) {
      json.startObject("readiness");
      new ReadinessJson(json).write(readiness);
      json.endObject();
    }
  }

  /** Returns the name of a fault in JSON and in metrics. */
  public static String labelOf(FaultPrediction.Trigger trigger) {
    return DecisionJson.toKebabCase(trigger);
  }

  private void write(ClusterReadiness readiness) throws IOException {
    Limitation limitation = readiness.limitation();
    Instant computedAt = readiness.computedAt();
    json.writeText("state", DecisionJson.toKebabCase(readiness.verdict()));
    json.writeText("sentence", ReadinessReport.summarize(readiness));
    json.writeText("limitation", limitation == null ? null : DecisionJson.toKebabCase(limitation));
    json.writeText("computed", computedAt == null ? null : computedAt.toString());
    json.writeList("risks", ReadinessReport.findRisks(readiness), this::write);
    json.writeList("services", readiness.services(), this::write);
    json.writeList("examinations", readiness.examinations(), this::write);
  }

  private void write(ExaminationState state) throws IOException {
    ExaminationSubject subject = state.subject();
    Instant time = state.time();
    json.writeText("node", state.node());
    if (subject != null) {
      json.writeText("kind", DecisionJson.toKebabCase(subject.kind()));
      json.writeText("resource", subject.resource().isEmpty() ? null : subject.resource());
      json.writeText("name", subject.name().isEmpty() ? null : subject.name());
    }
    json.writeText("result", DecisionJson.toKebabCase(state.verdict()));
    json.writeText("examined", time == null ? null : time.toString());
    json.writeText("detail", state.detail().isEmpty() ? null : state.detail());
  }

  private void write(Risk risk) throws IOException {
    String advice = risk.remedy().sentence();
    json.writeText("id", risk.id());
    json.writeTextList("services", risk.services());
    json.writeText("sentence", risk.sentence());
    json.writeText("remedy", advice.isEmpty() ? null : advice);
    json.writeText("command", ShellCommand.of(risk.remedy()));
  }

  private void write(ServiceReadiness service) throws IOException {
    json.writeText("name", service.service());
    json.writeBoolean("isAtRisk", service.isAtRisk());
    json.writeBoolean("isRunning", service.isRunning());
    json.writeBoolean("needsFailover", service.needsFailover());
    json.writeBoolean("isComplete", service.isComplete());
    json.writeList("faults", service.predictions(), this::write);
    TakeoverRecord takeover = service.takeover();
    if (takeover != null) {
      Instant lastRun = takeover.lastRun();
      json.startObject("takeover");
      json.writeText("node", takeover.node());
      json.writeText("lastRun", lastRun == null ? null : lastRun.toString());
      json.writeBoolean("hasFailed", takeover.hasFailed());
      json.writeText("sentence", TakeoverReport.state(List.of(service.service()), takeover) + ".");
      json.endObject();
    }
  }

  private void write(FaultPrediction prediction) throws IOException {
    ClusterProblem obstacle = prediction.obstacle();
    json.writeText("fault", labelOf(prediction.trigger()));
    json.writeText("node", prediction.node());
    json.writeText("result", ReadinessReport.describeResult(prediction));
    if (obstacle == null) {
      json.writeTextList("runsOn", prediction.nodes());
      json.writeNumber("seconds", ReadinessReport.secondsOf(prediction));
    } else {
      json.writeText("id", obstacle.id());
      json.writeText("subject", obstacle.subject());
      json.writeText("cause", obstacle.cause());
    }
  }
}
