package dev.drover.daemon.diagnosis;

import dev.drover.daemon.membership.MachineProbe.Answer;
import dev.drover.format.ShellCommand;
import dev.drover.model.status.ClusterProblem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the advice to confirm that a node is off, if its machine is known to be on.
 *
 * @param withDaemon the nodes whose daemons are reachable
 * @param withoutDaemon the answers of the other machines that are on, by node name
 */
public record RunningMachines(Set<String> withDaemon, Map<String, Answer> withoutDaemon) {
  /** Returns the problems, with what is known of each machine that they propose to confirm. */
  public List<ClusterProblem> addTo(List<ClusterProblem> problems) {
    return problems.stream().map(this::correct).toList();
  }

  private ClusterProblem correct(ClusterProblem problem) {
    for (Map.Entry<String, Answer> machine : withoutDaemon.entrySet()) {
      if (advisesConfirmation(problem, machine.getKey())) {
        return withAnswer(problem, machine.getKey(), machine.getValue());
      }
    }
    for (String node : withDaemon) {
      if (advisesConfirmation(problem, node)) {
        return extend(
            problem,
            "The machine of %s is on, and its daemon is reachable: the confirmation is rejected until you power it off."
                .formatted(node),
            problem.command());
      }
    }
    return problem;
  }

  private static boolean advisesConfirmation(ClusterProblem problem, String node) {
    return LeadershipProblems.confirmCommand(node).equals(problem.command())
        || LeadershipProblems.confirmLossCommand(node).equals(problem.command());
  }

  private static ClusterProblem withAnswer(ClusterProblem problem, String node, Answer answer) {
    String advice =
        answer.isPortOpen() ? "Find out why its daemon is silent" : "Start Drover there";
    return extend(
        problem,
        "The machine of %s is on: it answers at %s, so its services may still run. %s, or power it off and check the status again."
            .formatted(node, answer.address().host(), advice),
        answer.isPortOpen()
            ? ShellCommand.onNode(node, "journalctl -u drover")
            : LeadershipProblems.startCommand(node));
  }

  private static ClusterProblem extend(
      ClusterProblem problem, String sentences, @Nullable String command) {
    return new ClusterProblem(
        problem.severity(), problem.subject(), problem.sentence() + " " + sentences, command);
  }
}
