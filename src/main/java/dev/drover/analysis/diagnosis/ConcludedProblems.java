package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.ClusterObservation;
import dev.drover.format.ShellCommand;
import dev.drover.model.NaturalOrder;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.ObservedSigner;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.NodeProblem;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.signer.SignerSetups;
import dev.drover.verification.RepeatedFindings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has the rules judge nodes and resources, and puts their conclusions into a fixed order. */
final class ConcludedProblems {
  /** A failure comes before the outages that it may have caused. */
  private static final List<String> IDS =
      Stream.of(ProblemId.values()).map(ProblemId::text).toList();

  private static final Comparator<ClusterProblem> BY_ID =
      Comparator.comparing(problem -> IDS.indexOf(problem.id()));
  private static final Comparator<ClusterProblem> BY_SUBJECT =
      Comparator.comparing(ClusterProblem::subject, NaturalOrder.NAMES);

  private final ClusterAssessment assessment;
  private final Set<String> resources;
  private final List<ClusterProblem> problems;

  ConcludedProblems(ClusterObservation observation) {
    assessment = observation.decision().assessment();
    resources =
        assessment.allResources().map(ResourceAssessment::baseName).collect(Collectors.toSet());
    Configuration configuration = observation.state().configuration();
    List<Object> facts =
        Stream.of(
                new NodeObservations(observation).toFacts(),
                new ResourceObservations(observation).toFacts(),
                new FailureObservations(observation).toFacts(),
                SignerSetups.in(configuration).stream().<Object>map(ObservedSigner::of).toList())
            .flatMap(List::stream)
            .distinct()
            .toList();
    problems =
        observation.problemRules().apply(facts).stream()
            .filter(each -> !RepeatedFindings.isSuppressed(each, configuration, observation.now()))
            .sorted(Comparator.comparing(ClusterProblem::cause))
            .toList();
  }

  List<ClusterProblem> ofResources() {
    return problems.stream()
        .filter(problem -> resources.contains(problem.subject()))
        .sorted(BY_ID.thenComparing(BY_SUBJECT))
        .toList();
  }

  /** Returns all other problems, including the warnings that the decision itself has concluded. */
  List<ClusterProblem> ofNodes() {
    List<ClusterProblem> found = new ArrayList<>();
    for (NodeProblem conflict : assessment.pacemakerConflicts()) {
      conflict
          .nodes()
          .forEach(
              node -> found.add(toProblem(conflict, List.of(node), ClusterProblem.Severity.ERROR)));
    }
    problems.stream()
        .filter(problem -> !resources.contains(problem.subject()))
        .sorted(BY_SUBJECT.thenComparing(BY_ID))
        .forEach(found::add);
    // The fencing of an unclean node is reported already.
    Set<String> unclean = Set.copyOf(assessment.uncleanNodes());
    for (NodeProblem warning : assessment.nodeProblems()) {
      List<String> nodes =
          warning.nodes().stream().filter(node -> !unclean.contains(node)).toList();
      if (!nodes.isEmpty()) {
        found.add(toProblem(warning, nodes, ClusterProblem.Severity.WARNING));
      }
    }
    return found;
  }

  private static ClusterProblem toProblem(
      NodeProblem warning, List<String> nodes, ClusterProblem.Severity severity) {
    String subject = nodes.size() == 1 ? nodes.get(0) : ClusterProblem.CLUSTER;
    String command =
        nodes.size() == 1
            ? warning.command().replace("NODE", ShellCommand.quote(subject))
            : warning.command();
    RemedyKind kind = warning.remedy();
    return new ClusterProblem(
        warning.id().text(),
        severity,
        subject,
        warning.on(nodes).line(),
        kind == null ? RemedyKind.RUN_COMMAND.of(command) : kind.of(ProblemText.join(nodes)));
  }
}
