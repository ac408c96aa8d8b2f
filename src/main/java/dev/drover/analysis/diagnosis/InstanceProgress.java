package dev.drover.analysis.diagnosis;

import dev.drover.format.PrintableText;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What an instance is doing or waiting for, as its agent says in a private attribute.
 *
 * @param text one line without secrets, which continues "P on NODE"
 * @param isOperationRunning whether an operation is changing the instance
 */
public record InstanceProgress(
    String primitive, String node, String text, boolean isOperationRunning) {
  private static final String ATTRIBUTE_PREFIX = "progress-";
  private static final int MAX_TEXT_LENGTH = 500;

  /** These ask for a repair, which would disturb an operation that advances. */
  private static final Set<RemedyKind> REPAIRS =
      Set.of(
          RemedyKind.REPAIR_AND_CLEAN_UP,
          RemedyKind.AWAIT_ATTEMPT,
          RemedyKind.RUN_CHECKS,
          RemedyKind.REPAIR_EXAMINED);

  /** Returns all reports. An attribute that a stopped instance has left behind is none. */
  public static List<InstanceProgress> findAll(ClusterState state, ClusterAssessment assessment) {
    return findAll(ATTRIBUTE_PREFIX, state, assessment);
  }

  /** Returns the reports in the attributes with a prefix. */
  static List<InstanceProgress> findAll(
      String prefix, ClusterState state, ClusterAssessment assessment) {
    List<InstanceProgress> found = new ArrayList<>();
    for (NodeState node : state.status().nodes()) {
      for (String attribute : node.privateAttributes().keySet().stream().sorted().toList()) {
        if (!attribute.startsWith(prefix) || !node.belongsToCluster()) {
          continue;
        }
        String primitive = attribute.substring(prefix.length());
        boolean isActive =
            assessment.primitivesNamed(primitive).stream()
                .anyMatch(each -> each.activeOn().contains(node.name()));
        String text = node.privateAttributes().getOrDefault(attribute, "");
        if (isActive && !text.isBlank()) {
          found.add(
              new InstanceProgress(
                  primitive, node.name(), toLine(text, state), isChanging(primitive, node)));
        }
      }
    }
    return found;
  }

  private static boolean isChanging(String primitive, NodeState node) {
    return node.history().stream()
        .filter(history -> history.primitive().equals(primitive))
        .flatMap(history -> history.operations().stream())
        .map(OperationRecord::runningTask)
        .anyMatch(task -> task != null && task != Task.MONITOR);
  }

  private static String toLine(String text, ClusterState state) {
    Secrets secrets = Secrets.of(state.configuration(), List.of(), Secrets.WITHOUT_METADATA);
    return PrintableText.inShortLine(secrets.maskText(text), MAX_TEXT_LENGTH);
  }

  /** Returns the report as a sentence without a full stop. */
  public String describe() {
    return "%s on %s %s".formatted(primitive, node, text);
  }

  /** Whether a question about a node or resource concerns this instance. */
  public boolean concerns(String subject, ClusterAssessment assessment) {
    return subject.equals(node)
        || assessment.primitivesNamed(subject).stream()
            .anyMatch(each -> each.baseName().equals(primitive));
  }

  ClusterProblem toProblem() {
    return ClusterProblem.warning(ProblemId.RESOURCE_PROGRESS, primitive, describe(), Remedy.NONE);
  }

  /** Whether this report takes the place of a remedy for its primitive. */
  public boolean replaces(Remedy remedy) {
    return isOperationRunning
        && REPAIRS.contains(remedy.kind())
        && (remedy.subject().equals(primitive) || remedy.subject().equals(node));
  }
}
