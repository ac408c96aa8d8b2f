package dev.drover.daemon.command.reports;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.rules.LoadFailure;
import dev.drover.format.JsonValues;
import dev.drover.format.report.ClusterStatusJson;
import dev.drover.format.report.ProblemReport;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import java.io.IOException;
import java.util.List;

/**
 * Adds to the status of a leader of 0.7.0 that this member cannot load the cluster's rules. That
 * leader does not ask, but the operator must know it before the next node is upgraded. On the event
 * loop only.
 */
public final class OlderLeaderStatus {
  private final CommandDependencies dependencies;

  public OlderLeaderStatus(CommandDependencies dependencies) {
    this.dependencies = dependencies;
  }

  /** Returns a leader's response, with the problem of this member if it lacks that. */
  public CommandResponse complete(String leader, ShowStatus command, CommandResponse response) {
    String failure = dependencies.rules().describeLoadFailure();
    boolean listsProblems =
        !command.isXml()
            && command.part() == null
            && (response.succeeded()
                || (command.showsOnlyProblems()
                    && response.exitCode() == CommandResponse.REJECTED));
    if (failure == null
        || !listsProblems
        || dependencies
            .messaging()
            .protocolVersions()
            .isUnderstoodBy(leader, Capability.STORED_RULES)) {
      return response;
    }
    List<ClusterProblem> own =
        List.of(LoadFailure.toProblem(dependencies.context().node(), failure));
    String text =
        command.isJson()
            ? addToJson(own, response.text())
            : "%s%nThe leader %s runs an older release, and does not know of that. It reports:%n%s"
                .formatted(ProblemReport.of(own), leader, response.text());
    int exitCode = command.showsOnlyProblems() ? CommandResponse.REJECTED : response.exitCode();
    return new CommandResponse(response.requestId(), exitCode, text, response.data());
  }

  private static String addToJson(List<ClusterProblem> problems, String status) {
    String own = ClusterStatusJson.ofProblems(problems, null);
    try {
      return JsonValues.prependElements(own, status, "problems") + "\n";
    } catch (IOException noStatus) {
      return own;
    }
  }
}
