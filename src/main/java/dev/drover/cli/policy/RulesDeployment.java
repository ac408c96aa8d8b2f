package dev.drover.cli.policy;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.ProgressOption;
import dev.drover.cli.common.RuleWarnings;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Previews and applies rules in a running cluster, as the options of a command say. */
final class RulesDeployment {
  /** Applies the rules whatever other changes came first. */
  private static final long ANY_INDEX = -1;

  @Mixin private RulesCommit commit = new RulesCommit();

  @Option(names = "--dry-run", description = "Only print what would change.")
  private boolean isDryRun;

  @Option(
      names = "--force",
      description = "Apply the rules even if services stop or fencing changes.")
  private boolean isForced;

  @Mixin private ProgressOption progress = new ProgressOption();

  /** Rejects a policy that names what the cluster lacks, unless the operator accepts that. */
  private void checkNames(CommandSender sender, Path policy) throws IOException {
    progress.begin("Checking the names in the policy", sender.err());
    ClusterState state = RulesTrial.readState(PolicyCommand.fetchState(sender));
    int unknown = RuleWarnings.printUnknownNames(policy, List.of(state), sender.err());
    // A policy may be applied before the first configuration.
    if (unknown > 0 && !isForced && !isDryRun && !state.configuration().resources().isEmpty()) {
      FailedCommandException.requireSuccess(
          CommandResponse.rejected(
              "the policy has names that the cluster does not know\nhint: use `--force` to apply it anyway"));
    }
  }

  boolean isDryRun() {
    return isDryRun;
  }

  /** Applies the rules of a directory, with its warnings, or else the built-in rules. */
  int run(CommandSender sender, StoredRules rules, @Nullable Path folder) throws IOException {
    if (folder == null) {
      return run(sender, rules, ANY_INDEX, () -> {});
    }
    RuleWarnings.printIfManifestIsMissing(folder, sender.err());
    if (rules.isPolicy()) {
      checkNames(sender, folder);
    }
    return run(sender, rules, ANY_INDEX, RuleWarnings.findInBackground(folder, sender.err()));
  }

  /**
   * Prints which decisions the rules change, and applies them unless that is harmful.
   *
   * @param expectedIndex the index of the rules that are to be replaced, or {@link #ANY_INDEX}
   * @param printWarnings runs once the cluster has accepted the preview
   * @return the exit code
   */
  int run(CommandSender sender, StoredRules rules, long expectedIndex, Runnable printWarnings)
      throws IOException {
    int previewExitCode = preview(sender, rules);
    if (previewExitCode != ExitCode.OK.number() && (isDryRun || !isForced)) {
      return previewExitCode;
    }
    printWarnings.run();
    if (isDryRun) {
      return ExitCode.OK.number();
    }
    progress.begin(RulesCommit.STEP, sender.err());
    return commit.apply(sender, rules, expectedIndex);
  }

  /** Prints which decisions the rules change, unless the leader is too old to know. */
  private int preview(CommandSender sender, StoredRules rules) throws IOException {
    progress.begin("Compiling the rules, and simulating their effect", sender.err());
    CommandResponse response = sender.send(new PreviewRules(rules.entries(), isForced || isDryRun));
    return sender.print(response);
  }
}
