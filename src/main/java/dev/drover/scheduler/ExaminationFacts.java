package dev.drover.scheduler;

import dev.drover.model.fact.ExaminationObstacle;
import dev.drover.model.fact.ExaminationProblem;
import dev.drover.model.fact.ExcusedExamination;
import dev.drover.model.fact.FailedExamination;
import dev.drover.model.plan.JudgedExaminations;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NodeState;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.NodeTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Turns the faults that examinations have found into facts, and reads the conclusions. */
final class ExaminationFacts {
  private final NodeTable nodes;
  private final Map<FailedExamination, ExaminationFault> faults = new LinkedHashMap<>();

  ExaminationFacts(NodeTable nodes) {
    this.nodes = nodes;
    for (NodeTable.NodeEntry node : nodes.entries()) {
      NodeState report = node.report();
      // What a node has found before it left may have been repaired since.
      if (report != null && report.belongsToCluster()) {
        ExaminationFault.of(report).forEach(fault -> faults.put(toFact(fault, node.id()), fault));
      }
    }
  }

  private static FailedExamination toFact(ExaminationFault fault, String node) {
    ExaminationSubject subject = fault.subject();
    return new FailedExamination(
        subject.resource(),
        node,
        subject.kind(),
        subject.name(),
        fault.reason(),
        fault.isNotice(),
        fault.provider());
  }

  Set<FailedExamination> facts() {
    return faults.keySet();
  }

  JudgedExaminations readConclusions(RuleSession session) {
    Set<FailedExamination> obstacles =
        session.values(ExaminationObstacle.class, ExaminationObstacle::examination);
    Set<FailedExamination> problems =
        session.values(ExaminationProblem.class, ExaminationProblem::examination);
    Map<FailedExamination, String> excuses =
        session.index(
            ExcusedExamination.class,
            ExcusedExamination::examination,
            ExcusedExamination::reason,
            BinaryOperator.minBy(String::compareTo));
    List<JudgedExaminations.JudgedFault> judged = new ArrayList<>();
    faults.forEach((fact, fault) ->
        judged.add(
            new JudgedExaminations.JudgedFault(
                nodes.nameOf(fact.node()),
                fault,
                obstacles.contains(fact),
                problems.contains(fact),
                excuses.get(fact))));
    return new JudgedExaminations(List.copyOf(judged));
  }
}
