package dev.drover.cli.policy;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.PolicyHistory;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Implements {@code drover policy history}, which lists the revisions of the policy. */
@Command(
    name = "history",
    description = {
      "List the revisions of a running cluster's rules, newest first.",
      "The cluster keeps the last ten, as far as they fit into 2 MB."
    },
    footer = "  drover policy history")
final class PolicyHistoryCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Mixin private OutputOption output = new OutputOption();

  @Override
  public Integer call() throws IOException, InputException {
    CommandSender sender = site.createSender();
    ClusterStateSnapshot state = PolicyCommand.fetchState(sender);
    if (state.policyHistory() == null) {
      sender.warn("the leader runs 0.7.0, which knows only the current revision");
    }
    PolicyHistory history = PolicyHistory.of(state);
    return sender.print(
        output.isJson() ? RevisionReport.toJson(history) : RevisionReport.toText(history));
  }
}
