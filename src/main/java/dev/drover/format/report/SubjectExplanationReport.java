package dev.drover.format.report;

import dev.drover.format.ShellCommand;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.StatePositionFinder;
import dev.drover.model.Score;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.SubjectExplanation.Cause;
import dev.drover.model.plan.SubjectExplanation.CitedRule;
import dev.drover.model.plan.SubjectExplanation.Effect;
import dev.drover.model.plan.SubjectExplanation.NodeSuitability;
import dev.drover.model.plan.SubjectExplanation.ScorePart;
import dev.drover.model.problem.Remedy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes why a resource or node is as it is: first in a sentence, then in detail. */
public final class SubjectExplanationReport {
  private final StatePositionFinder positions;
  private final StringBuilder text = new StringBuilder();
  private final Set<String> offeredCommands = new HashSet<>();

  private SubjectExplanationReport(StatePositionFinder positions) {
    this.positions = positions;
  }

  /** Lists the forms in which an explanation can be written. */
  public enum ReportForm {
    /** The answer and its remedies. */
    BRIEF_TEXT,
    /** The same, followed by the history, the scores and the rules. */
    TEXT,
    JSON
  }

  /**
   * Writes an explanation.
   *
   * @param positions finds the configuration behind the explanation in its file
   */
  public static String of(
      SubjectExplanation explanation, StatePositionFinder positions, ReportForm form) {
    if (form == ReportForm.JSON) {
      return JsonObjectWriter.toJson(json -> writeMembers(json, explanation, positions));
    }
    SubjectExplanationReport report = new SubjectExplanationReport(positions);
    report.writeAnswer(explanation);
    if (form == ReportForm.TEXT) {
      report.writeDetails(explanation);
    }
    return report.text.toString();
  }

  /** Writes an explanation as members of an object. */
  public static void writeMembers(
      JsonObjectWriter json, SubjectExplanation explanation, StatePositionFinder positions)
      throws IOException {
    new JsonExplanation(json, positions).write(explanation);
  }

  /** Returns what is wrong with a name that no resource and no node has. */
  public static String unknownSubject(String name, ClusterAssessment assessment) {
    Set<String> known = new TreeSet<>();
    assessment.nodes().forEach(node -> known.add(node.name()));
    assessment.allResources().forEach(resource -> known.add(resource.baseName()));
    String suggestion = SpellingSuggestion.hintLine(name, known);
    return "found `%s`, expected the name of a resource or node%s".formatted(name, suggestion);
  }

  private void writeAnswer(SubjectExplanation explanation) {
    text.append(explanation.sentence()).append('\n');
    if (explanation.detail() != null) {
      text.append("\nIn full: ").append(explanation.detail()).append('\n');
    }
    writeAdvice(explanation.advice());
    writeChanges(explanation.changes(), describe(explanation.goal()));
    writeProof(explanation);
  }

  private void writeDetails(SubjectExplanation explanation) {
    writeList("History", explanation.history());
    writeScores(
        "Nodes",
        explanation.nodes().stream()
            .flatMap(node -> rows(node.node(), node.score(), node.parts(), node.obstacle()))
            .toList());
    writeScores(
        "Promotion",
        explanation.nodes().stream()
            .filter(node -> node.promotionScore() != null)
            .flatMap(node ->
                rows(
                    node.node(),
                    node.promotionScore(),
                    node.promotionParts(),
                    node.promotionObstacle()))
            .toList());
    if (!explanation.causes().isEmpty()) {
      text.append("\nBecause:\n");
      writeCauses(explanation.causes(), 1);
    }
    writeList("Also", explanation.parts());
  }

  private void writeAdvice(List<Remedy> advice) {
    if (!advice.isEmpty()) {
      text.append("\nWhat to do:\n");
    }
    for (Remedy step : advice) {
      if (!step.advice().isEmpty()) {
        writeLine(1, step.advice());
      }
      Optional.ofNullable(ShellCommand.of(step))
          .filter(offeredCommands::add)
          .ifPresent(command -> text.append("    $ ").append(command).append('\n'));
    }
  }

  private void writeChanges(List<List<StateReference>> changes, String effect) {
    if (changes.isEmpty()) {
      return;
    }
    text.append(
        "\nIt would %s%s:\n"
            .formatted(effect, changes.size() == 1 ? "" : " in any of these cases"));
    for (List<StateReference> together : changes) {
      writeLine(
          1,
          together.stream()
              .map(reference -> describe(reference) + position(reference))
              .collect(Collectors.joining(", and ")));
      List<String> commands =
          together.stream()
              .flatMap(reference -> StateReferenceCommands.of(reference).stream())
              .distinct()
              .toList();
      // One cleanup covers the failures on all nodes. Commands that only work together stay
      // complete.
      if (commands.size() != 1 || offeredCommands.add(commands.get(0))) {
        commands.forEach(command -> text.append("    $ ").append(command).append('\n'));
      }
    }
  }

  /** A single cause is not repeated if the only change is to remove it. */
  private void writeProof(SubjectExplanation explanation) {
    List<Cause> proof = explanation.proof();
    List<StateReference> references = proof.stream().map(Cause::reference).toList();
    boolean isRepetition = proof.size() == 1 && explanation.changes().equals(List.of(references));
    if (!proof.isEmpty() && !isRepetition) {
      String extent = proof.size() == 1 ? "This alone leaves" : "Together, these leave";
      text.append("\n%s it no place to %s:\n".formatted(extent, describe(explanation.goal())));
      writeCauses(proof, 1);
    }
  }

  private static String describe(Effect goal) {
    return switch (goal) {
      case RUN -> "run";
      case BE_PROMOTED -> "be promoted";
      case RUN_RESOURCES -> "run resources";
    };
  }

  private static String describe(StateReference reference) {
    String owner = reference.owner();
    String name = reference.name();
    return switch (reference.kind()) {
      case CLUSTER_OPTION -> "without the option `%s`".formatted(name);
      case RESOURCE_OPTION ->
          "without `%s` of %s".formatted(name, owner.isEmpty() ? "all resources" : owner);
      case NODE_ATTRIBUTE -> "without `%s` of %s".formatted(name, owner);
      case CONSTRAINT -> "without the constraint `%s`".formatted(name);
      case UTILIZATION -> "without the utilization of %s".formatted(owner);
      case TICKET -> "with the ticket `%s`".formatted(name);
      case FAILURES -> "after a cleanup of the failures of %s on %s".formatted(owner, name);
      case NODE -> "with %s in the cluster".formatted(owner);
      case QUORUM -> "with quorum";
      case PROMOTION_SCORE -> "if the agent set a positive `%s` on %s".formatted(name, owner);
    };
  }

  private String position(@Nullable StateReference reference) {
    return reference == null
        ? ""
        : positions.find(reference).map(position -> " (" + position + ")").orElse("");
  }

  private void writeList(String heading, List<String> lines) {
    text.append(lines.isEmpty() ? "" : "\n" + heading + ":\n");
    lines.forEach(line -> writeLine(1, line));
  }

  /** Returns the rows of a node: its obstacle, and the parts of its score unless it is banned. */
  private static Stream<List<String>> rows(
      String node, @Nullable Score score, List<ScorePart> parts, @Nullable String obstacle) {
    List<List<String>> rows = new ArrayList<>();
    if (obstacle != null) {
      rows.add(List.of("", "not possible, because " + obstacle));
    }
    if (obstacle == null || score == null || !score.isMinusInfinity()) {
      parts.forEach(part ->
          rows.add(
              List.of((part.score().isPositive() ? "+" : "") + part.score(), part.description())));
    }
    if (rows.isEmpty()) {
      rows.add(List.of("", ""));
    }
    return IntStream.range(0, rows.size())
        .mapToObj(i ->
            List.of(
                i == 0 ? node : "",
                i == 0 && score != null ? score.toString() : "",
                rows.get(i).get(0),
                rows.get(i).get(1)));
  }

  private void writeScores(String heading, List<List<String>> rows) {
    if (rows.isEmpty()) {
      return;
    }
    List<List<String>> table = new ArrayList<>(rows);
    table.add(0, List.of("NODE", "SCORE", "PART", "REASON"));
    Object[] widths =
        IntStream.range(0, 3)
            .mapToObj(
                column -> table.stream().mapToInt(row -> row.get(column).length()).max().orElse(1))
            .toArray();
    String format = "  %%-%ds  %%%ds  %%%ds  %%s".formatted(widths);
    text.append('\n').append(heading).append(":\n");
    table.forEach(row -> text.append(format.formatted(row.toArray()).stripTrailing()).append('\n'));
  }

  private void writeCauses(List<Cause> causes, int depth) {
    for (Cause cause : causes) {
      writeLine(depth, cause.text() + position(cause.reference()));
      writeCauses(cause.causes(), depth + 1);
    }
  }

  private void writeLine(int depth, String line) {
    text.append("  ".repeat(depth)).append("* ").append(line).append('\n');
  }

  /** Writes an explanation as JSON, as docs/reference/json.md describes it. */
  private static final class JsonExplanation {
    private final JsonObjectWriter json;
    private final StatePositionFinder positions;

    JsonExplanation(JsonObjectWriter json, StatePositionFinder positions) {
      this.json = json;
      this.positions = positions;
    }

    void write(SubjectExplanation explanation) throws IOException {
      json.writeNumber("format", DecisionJson.FORMAT);
      json.writeText("subject", explanation.subject());
      json.writeText("sentence", explanation.sentence());
      json.writeText("detail", explanation.detail());
      json.writeText("goal", describe(explanation.goal()));
      json.writeList("changes", explanation.changes(), this::writeChange);
      json.writeList("proof", explanation.proof(), this::write);
      json.writeList("advice", explanation.advice(), this::write);
      json.writeList("nodes", explanation.nodes(), this::write);
      json.writeList("causes", explanation.causes(), this::write);
      json.writeTexts("parts", explanation.parts());
      json.writeTexts("history", explanation.history());
      json.writeList("scoreRules", explanation.scoreRules(), this::write);
    }

    private void writeChange(List<StateReference> together) throws IOException {
      json.writeList("parts", together, this::writeReference);
    }

    private void writeReference(StateReference reference) throws IOException {
      json.writeText("text", describe(reference));
      writeMembers(reference);
    }

    private void writeMembers(StateReference reference) throws IOException {
      json.writeText("kind", DecisionJson.toKebabCase(reference.kind()));
      json.writeText("owner", reference.owner().isEmpty() ? null : reference.owner());
      json.writeText("name", reference.name().isEmpty() ? null : reference.name());
      json.writeText("position", positions.find(reference).orElse(null));
      json.writeText("command", StateReferenceCommands.of(reference).orElse(null));
    }

    private void write(NodeSuitability node) throws IOException {
      json.writeText("node", node.node());
      json.writeBoolean("possible", node.obstacle() == null);
      json.writeText("obstacle", node.obstacle());
      json.writeText("score", node.score() == null ? null : node.score().toString());
      json.writeList("parts", node.parts(), this::write);
      json.writeText(
          "promotionScore",
          node.promotionScore() == null ? null : node.promotionScore().toString());
      json.writeList("promotionParts", node.promotionParts(), this::write);
      json.writeText("promotionObstacle", node.promotionObstacle());
    }

    private void write(Remedy advice) throws IOException {
      json.writeText("text", advice.advice());
      String command = ShellCommand.of(advice);
      json.writeText("command", ShellCommand.forPrograms(command));
    }

    private void write(ScorePart part) throws IOException {
      json.writeText("name", part.name());
      json.writeText("description", part.description());
      json.writeText("score", part.score().toString());
    }

    private void write(Cause cause) throws IOException {
      json.writeText("text", cause.text());
      StateReference reference = cause.reference();
      if (reference != null) {
        writeMembers(reference);
      }
      CitedRule rule = cause.rule();
      if (rule != null) {
        json.startObject("rule");
        json.writeText("file", rule.file());
        json.writeNumber("line", rule.line());
        json.writeText("text", rule.text());
        json.endObject();
      }
      json.writeList("causes", cause.causes(), this::write);
    }
  }
}
