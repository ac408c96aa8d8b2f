package dev.drover.cli.policy;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.ProgressOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.PolicyHistory;
import dev.drover.state.PolicyRevision;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover policy rollback}, which applies an earlier revision of the policy. */
@Command(
    name = "rollback",
    description = {
      "Return a running cluster to an earlier revision of its rules, even if the current rules fail.",
      "The command first prints which decisions change, both now and after a node failure.",
      "The leader tests the revision, and every member loads it. If a member rejects it or is unreachable, nothing changes."
    },
    footer = {"  drover policy rollback --dry-run", "  drover policy rollback built-in"})
final class PolicyRollbackCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Mixin private RulesCommit commit = new RulesCommit();

  @Option(names = "--dry-run", description = "Only print what would change.")
  private boolean isDryRun;

  @Option(
      names = "--force",
      description = "Roll back without the preview, even if services stop or fencing changes.")
  private boolean isForced;

  @Mixin private ProgressOption progress = new ProgressOption();

  @Parameters(
      paramLabel = "REVISION",
      arity = "0..1",
      description =
          "A revision from `drover policy history` (default: the one before the current revision).")
  private @Nullable String fingerprint;

  @Override
  public Integer call() throws IOException, InputException {
    CommandSender sender = site.createSender();
    ClusterStateSnapshot state = PolicyCommand.fetchState(sender);
    PolicyHistory history = state.policyHistory();
    if (history == null) {
      throw new FailedCommandException(
          "the leader runs 0.7.0, which keeps no revisions\nhint: upgrade it, or apply the earlier rules with `drover policy apply`");
    }
    PolicyRevision target = select(history);
    if (target.fingerprint().equals(history.current().fingerprint())) {
      return sender.print(
          "Nothing to roll back: %s is the current revision".formatted(fingerprint));
    }
    sender.print("Rollback to revision " + RevisionReport.describe(target));
    if (isDryRun || !isForced) {
      int previewExitCode = preview(sender, target);
      if (isDryRun || previewExitCode != ExitCode.OK.number()) {
        return previewExitCode;
      }
    }
    progress.begin(RulesCommit.STEP, sender.err());
    return commit.rollBack(sender, history.current(), target, state.rulesIndex());
  }

  private int preview(CommandSender sender, PolicyRevision target) throws IOException {
    progress.begin("Compiling the rules, and simulating their effect", sender.err());
    CommandResponse response = sender.send(new PreviewRules(target.files(), isDryRun, true));
    return sender.print(
        response.exitCode() == CommandResponse.TIMED_OUT
            ? response.withText(
                response.text()
                    + "\nhint: if the current rules are the cause, roll back with `--force`, which does not run them")
            : response);
  }

  private PolicyRevision select(PolicyHistory history) throws FailedCommandException {
    String name = fingerprint;
    if (name == null) {
      return history
          .findPrevious()
          .orElseThrow(() ->
              new FailedCommandException(
                  "the cluster has no earlier revision of its rules\nhint: use `drover policy apply` to change them"));
    }
    if (name.equals(PolicyRevision.BUILT_IN)) {
      // These need no history.
      return history.find(name).orElse(new PolicyRevision(Map.of(), null, null, null));
    }
    return history.find(name).orElseThrow(() -> rejectUnknown(name, history));
  }

  private static FailedCommandException rejectUnknown(String name, PolicyHistory history) {
    String known =
        history.newestFirst().stream()
            .map(PolicyRevision::fingerprint)
            .distinct()
            .collect(Collectors.joining(", "));
    return new FailedCommandException(
        "found the revision `%s`, expected one of %s%nhint: `drover policy history` describes them"
            .formatted(PrintableText.inLine(name), known));
  }
}
