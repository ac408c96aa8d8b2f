package dev.drover.simulator.page;

import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.report.SubjectExplanationReport;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.page.DecisionLookup.RecordedDecision;
import dev.drover.simulator.page.SimulationPage.PageSource;
import dev.drover.simulator.page.Timeline.NodeRow;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.Period;
import dev.drover.simulator.page.Timeline.ServiceRow;
import dev.drover.simulator.page.Timeline.Span;
import dev.drover.simulator.page.Timeline.View;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Writes a timeline with its explanations as the JSON that the script of the page reads. */
final class TimelineJson {
  private final JsonObjectWriter json;
  private final PageSource source;
  private final ExplanationList explanations =
      new ExplanationList(ExplanationList.MAX_EXPLAINED_RESOURCES);

  /** The nodes and services that the page shows. */
  private final Set<String> subjects = new LinkedHashSet<>();

  TimelineJson(JsonObjectWriter json, PageSource source) {
    this.json = json;
    this.source = source;
  }

  void write(Timeline timeline) throws IOException {
    for (NodeRow node : timeline.nodes()) {
      node.services().forEach(service -> subjects.add(service.name()));
    }
    timeline.nodes().stream()
        .map(NodeRow::name)
        .filter(name -> !name.isEmpty())
        .forEach(subjects::add);
    json.writeText("title", timeline.title());
    json.writeText("description", timeline.description());
    json.writeText("clock", timeline.clock());
    json.writeBoolean("real", timeline.isReal());
    json.writeText("downtime", timeline.downtime());
    Startup startup = timeline.startup();
    if (startup != null) {
      json.writeText("startup", startup.summary());
      json.writeNumber("startupEnd", startup.end().toMillis());
    }
    json.writeTextList("whyArguments", source.whyArguments());
    json.writeList("periods", timeline.periods(), this::write);
    json.writeList("nodes", timeline.nodes(), this::write);
    json.writeList("occurrences", timeline.occurrences(), this::write);
    json.writeList(
        "explanations",
        explanations.explanations(),
        listed -> {
          SubjectExplanationReport.writeMembers(json, listed.explanation(), source.positions());
          json.writeBoolean("brief", listed.isBrief());
        });
  }

  private void write(Period period) throws IOException {
    json.writeText("title", period.title());
    json.writeNumber("from", period.from());
    json.writeNumber("to", period.to());
    json.writeList("views", period.views(), this::write);
    json.writeList("expectations", period.expectationResults(), this::write);
    json.writeTextList("problems", period.problems());
    json.writeTextList("notes", period.notes());
  }

  private void write(View view) throws IOException {
    Map<String, Map<String, String>> instances = findInstances(view.decision().assessment());
    Set<String> explained = new LinkedHashSet<>(subjects);
    instances.values().forEach(each -> explained.addAll(each.values()));
    json.writeTextList("members", view.members());
    json.startObject("instances");
    for (Map.Entry<String, Map<String, String>> node : instances.entrySet()) {
      json.writeTexts(node.getKey(), node.getValue());
    }
    json.endObject();
    json.startObject("why");
    for (String subject : explained) {
      writeIfPresent(subject, explanations.add(view.decision(), subject).orElse(null));
    }
    json.endObject();
  }

  /** Returns which instance of a clone each node runs, by node and service. */
  private static Map<String, Map<String, String>> findInstances(ClusterAssessment assessment) {
    RecordedResourceNames names = new RecordedResourceNames(assessment);
    Map<String, Map<String, String>> instances = new LinkedHashMap<>();
    for (ResourceAssessment primitive : assessment.primitives().toList()) {
      String service = names.agentName(primitive.id());
      if (!service.equals(primitive.id())) {
        for (String node : primitive.activeOn()) {
          instances
              .computeIfAbsent(node, name -> new LinkedHashMap<>())
              .put(service, primitive.id());
        }
      }
    }
    return instances;
  }

  private void write(ExpectationResult result) throws IOException {
    json.writeText("text", result.expectation().description());
    json.writeText("instead", result.actual());
  }

  private void write(NodeRow node) throws IOException {
    json.writeText("name", node.name());
    json.writeList("states", node.states(), this::write);
    json.writeList("services", node.services(), this::write);
  }

  private void write(ServiceRow service) throws IOException {
    json.writeText("name", service.name());
    json.writeText("group", service.group());
    json.writeBoolean("isFencingDevice", service.isFencingDevice());
    json.writeList("roles", service.roles(), this::write);
  }

  private void write(Span span) throws IOException {
    json.writeNumber("period", span.period());
    json.writeNumber("from", span.from());
    writeIfPresent("to", span.to());
    json.writeText("state", span.state());
    json.writeText("cause", span.cause());
  }

  private void write(Occurrence occurrence) throws IOException {
    json.writeNumber("period", occurrence.period());
    json.writeNumber("from", occurrence.from());
    json.writeNumber("to", occurrence.to());
    if (occurrence.listedAt() != occurrence.to()) {
      json.writeNumber("at", occurrence.listedAt());
    }
    json.writeText("kind", occurrence.kind().name().toLowerCase(Locale.ROOT));
    json.writeText("node", occurrence.node());
    json.writeText("resource", occurrence.resource());
    json.writeText("text", occurrence.text());
    json.writeText("reason", occurrence.reason());
    json.writeBoolean("failed", occurrence.failed());
    json.writeBoolean("routine", occurrence.isRoutine());
    if (occurrence.decision() != null && occurrence.node() != null) {
      writeIfPresent(
          "why", explanations.add(occurrence.decision(), occurrence.node()).orElse(null));
    }
    RecordedDecision recorded = occurrence.recorded();
    if (recorded != null) {
      write(recorded);
    }
  }

  private void write(RecordedDecision recorded) throws IOException {
    json.startObject("decision");
    json.writeText("id", recorded.id());
    json.writeNumber("time", recorded.time());
    json.writeText("subject", recorded.subject());
    json.writeTextList("changes", recorded.changes());
    json.endObject();
    Decision replayed = recorded.replayed();
    if (replayed != null) {
      writeIfPresent("why", explanations.add(replayed, recorded.subject()).orElse(null));
    }
  }

  private void writeIfPresent(String name, @Nullable Number value) throws IOException {
    if (value != null) {
      json.writeNumber(name, value.longValue());
    }
  }
}
