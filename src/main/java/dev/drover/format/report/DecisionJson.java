package dev.drover.format.report;

import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutedAction;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.AllocationScore;
import dev.drover.model.plan.Decision.Derivation;
import dev.drover.model.plan.PlannedChange;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes a decision and its result as JSON. The structure is stable: members may be added, but
 * never renamed or removed while {@link #FORMAT} stays the same. docs/reference/json.md describes
 * it, and its schema is docs/schema/simulate-output.schema.json.
 */
public final class DecisionJson {
  /** The version of the structure, which every document contains. */
  public static final int FORMAT = 1;

  private final Decision decision;
  private final JsonObjectWriter json;

  private DecisionJson(Decision decision, JsonObjectWriter json) {
    this.decision = decision;
    this.json = json;
  }

  /**
   * Writes a decision and its result.
   *
   * @param executed the executed actions in order; null if the transition was not executed
   * @param revised the decision after the transition; null if the transition was not executed
   * @param date the time recorded with the cluster state, in seconds since 1970; null if there is
   *     none
   */
  public static String of(
      Decision decision,
      @Nullable List<ExecutedAction> executed,
      @Nullable Decision revised,
      @Nullable Long date) {
    return JsonObjectWriter.toJson(
        json -> new DecisionJson(decision, json).write(executed, revised, date));
  }

  /**
   * Writes a decision as members of an object.
   *
   * @param executed the executed actions in order
   */
  public static void writeMembers(
      JsonObjectWriter json, Decision decision, List<ExecutedAction> executed) throws IOException {
    new DecisionJson(decision, json).write(executed, null, null);
  }

  private void write(
      @Nullable List<ExecutedAction> executed, @Nullable Decision revised, @Nullable Long date)
      throws IOException {
    json.writeNumber("format", FORMAT);
    if (date != null) {
      json.writeNumber("executionDate", date);
    }
    json.startObject("currentStatus");
    new AssessmentJson(json, AssessmentQueries.of(decision.assessment(), true)).write();
    json.endObject();
    json.writeList("changes", ChangeSummary.of(decision), this::write);
    Map<Integer, List<Integer>> inputs = new HashMap<>();
    decision.transition().dependencies().stream()
        .filter(ActionDependency::isInGraph)
        .sorted(Comparator.comparingInt(ActionDependency::before))
        .forEach(actionDependency ->
            inputs
                .computeIfAbsent(actionDependency.after(), id -> new ArrayList<>())
                .add(actionDependency.before()));
    json.writeList(
        "actions",
        decision.transition().actions(),
        action -> write(action, inputs.getOrDefault(action.id(), List.of())));
    if (executed != null) {
      json.writeList("executed", executed, this::write);
    }
    if (revised != null) {
      json.startObject("revisedStatus");
      new AssessmentJson(json, AssessmentQueries.of(revised.assessment(), false)).write();
      json.endObject();
    }
    StoppedResourceReport.writeMember(
        json, (revised == null ? decision : revised).explanation().stoppedResources());
    if (!decision.scores().isEmpty()) {
      json.writeList("scores", decision.scores(), this::write);
    }
    if (!decision.derivations().isEmpty()) {
      json.writeList("explanations", decision.derivations(), this::write);
    }
  }

  private void write(PlannedChange change) throws IOException {
    if (change instanceof PlannedChange.NodeChange node) {
      json.writeText("node", node.node());
      json.writeText("change", toKebabCase(node.kind()));
      json.writeText("method", node.method());
      json.writeText("container", node.container());
    } else if (change instanceof PlannedChange.ResourceChange resource) {
      json.writeText("resource", resource.resource());
      json.writeText("change", toKebabCase(resource.kind()));
      json.writeText("role", toKebabCase(resource.role()));
      json.writeText("nextRole", toKebabCase(resource.nextRole()));
      json.writeText("from", resource.from());
      json.writeText("to", resource.to());
      json.writeBoolean("blocked", resource.blocked());
    }
    json.writeText("reason", change.reason());
  }

  private void write(Action action, List<Integer> inputs) throws IOException {
    json.writeNumber("id", action.id());
    json.writeText("key", action.key());
    json.writeText("kind", toKebabCase(action.kind()));
    json.writeText("task", action.task().text());
    json.writeText("resource", action.resource());
    json.writeText("node", action.node());
    if (action.intervalMs() > 0) {
      json.writeNumber("intervalMs", action.intervalMs());
    }
    json.writeBoolean("required", action.required());
    json.writeBoolean("runnable", action.runnable());
    json.writeBoolean("executed", action.isExecuted());
    json.writeText("reason", action.reason());
    json.writeTexts("parameters", action.parameters());
    json.writeNumbers("after", inputs);
  }

  private void write(ExecutedAction executed) throws IOException {
    json.writeNumber("action", executed.action().id());
    json.writeText("key", executed.action().key());
    json.writeText("node", executed.action().node());
    json.writeBoolean("failed", executed.failed());
    json.writeNumber("exitCode", executed.exitCode());
    if (executed.timedOut()) {
      json.writeBoolean("timedOut", true);
    }
  }

  private void write(AllocationScore score) throws IOException {
    json.writeText("step", score.step());
    json.writeText("resource", score.resource());
    json.writeText("node", score.node().isEmpty() ? null : score.node());
    json.writeText("score", score.score().toString());
  }

  private void write(Derivation derivation) throws IOException {
    json.writeText("fact", derivation.fact());
    json.writeText("rule", derivation.rule());
    json.writeTexts("from", derivation.sourceFacts());
  }

  /** Converts the name of a constant: {@code SHUT_DOWN} becomes {@code shut-down}. */
  public static String toKebabCase(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
