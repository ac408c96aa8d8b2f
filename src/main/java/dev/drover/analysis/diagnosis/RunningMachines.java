package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.MachineAnswer;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Corrects the advice to power a node on, or to confirm that it is off, if its machine is known to
 * be on.
 *
 * @param withDaemon the nodes whose daemons are reachable
 * @param withoutDaemon the answers of the other machines that are on, by node name
 */
public record RunningMachines(Set<String> withDaemon, Map<String, MachineAnswer> withoutDaemon) {
  /** Returns the problems, with what is known of each machine that they propose to confirm. */
  public List<ClusterProblem> addTo(List<ClusterProblem> problems) {
    return problems.stream().map(this::correct).toList();
  }

  private ClusterProblem correct(ClusterProblem problem) {
    Remedy remedy = problem.remedy();
    String node = remedy.subject();
    MachineAnswer answer = withoutDaemon.get(node);
    if (remedy.kind() == RemedyKind.POWER_ON && answer != null) {
      RemedyKind instead = answer.isPortOpen() ? RemedyKind.READ_LOG : RemedyKind.START_DAEMON;
      return extend(problem, "Its machine is on", new Remedy(instead, node, "", remedy.next()));
    }
    if (!remedy.kind().confirmsPowerOff()) {
      return problem;
    }
    if (answer != null) {
      RemedyKind instead =
          answer.isPortOpen() ? RemedyKind.EXAMINE_OR_POWER_OFF : RemedyKind.START_OR_POWER_OFF;
      return extend(
          problem,
          "The machine of %s is on: it answers at %s, so its services may still run"
              .formatted(node, answer.address().host()),
          new Remedy(instead, node, "", remedy.next()));
    }
    return withDaemon.contains(node)
        ? extend(
            problem,
            "The machine of %s is on, and its daemon is reachable: the confirmation is rejected until you power it off"
                .formatted(node),
            remedy)
        : problem;
  }

  private static ClusterProblem extend(ClusterProblem problem, String observation, Remedy remedy) {
    return new ClusterProblem(
        problem.id(),
        problem.severity(),
        problem.subject(),
        problem.cause() + ". " + observation,
        remedy);
  }
}
