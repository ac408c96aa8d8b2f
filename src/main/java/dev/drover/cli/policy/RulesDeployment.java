package dev.drover.cli.policy;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.ProgressOption;
import dev.drover.cli.common.RuleWarnings;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.simulation.PolicyPreview;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.format.InputException;
import dev.drover.model.DurationParser;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ClusterStateSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
      description =
          "Apply the rules even if they stop a service or instance, change who is fenced, violate a check of safety, or could not be compared.")
  private boolean isForced;

  @Option(
      names = "--time-limit",
      paramLabel = "TIME",
      description =
          "Stop the comparison with the current rules after this time (default: 2min). With `--force`, 0 skips it.")
  private String timeLimit = "2min";

  @Mixin private ProgressOption progress = new ProgressOption();

  /** Rejects a policy that names what the cluster lacks, unless the operator accepts that. */
  private void checkNames(CommandSender sender, Path policy, ClusterStateSnapshot present)
      throws IOException {
    progress.begin("Checking the names in the policy", sender.err());
    ClusterState state = RulesTrial.readState(present);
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
  int run(CommandSender sender, SiteOption site, StoredRules rules, @Nullable Path folder)
      throws IOException, InputException {
    if (folder == null && !isDryRun) {
      // The way back must be quick, and must work whatever the current rules do.
      sender.print("The built-in rules are compared with the current ones only with `--dry-run`.");
      return apply(sender, rules, ANY_INDEX);
    }
    // The comparison takes a while, and says nothing about rules that others apply meanwhile.
    ClusterStateSnapshot present = PolicyCommand.fetchState(sender);
    if (folder == null) {
      return run(sender, site, rules, null, present);
    }
    RuleWarnings.printIfManifestIsMissing(folder, sender.err());
    if (rules.isPolicy()) {
      checkNames(sender, folder, present);
    }
    return run(sender, site, rules, folder, present);
  }

  /**
   * Prints which outcomes the rules change, and applies them unless that is dangerous.
   *
   * @param folder the directory of the rules; null if they have none
   * @param present the cluster with the rules that are to be replaced
   * @return the exit code
   */
  int run(
      CommandSender sender,
      SiteOption site,
      StoredRules rules,
      @Nullable Path folder,
      ClusterStateSnapshot present)
      throws IOException, InputException {
    Runnable printWarnings =
        folder == null ? () -> {} : RuleWarnings.findInBackground(folder, sender.err());
    Optional<String> objection =
        preview(sender, site, rules, folder, new StoredRules(present.rules()));
    printWarnings.run();
    if (isDryRun) {
      objection.ifPresent(reason -> sender.warn(reason + ", so applying them needs `--force`"));
      return ExitCode.OK.number();
    }
    if (objection.isPresent() && !isForced) {
      return sender.print(
          CommandResponse.rejected(
              "nothing was changed: %s%nhint: use `--force` to apply them anyway"
                  .formatted(objection.get())));
    }
    return apply(sender, rules, present.rulesIndex());
  }

  private int apply(CommandSender sender, StoredRules rules, long expectedIndex)
      throws IOException {
    progress.begin(RulesCommit.STEP, sender.err());
    return commit.apply(sender, rules, expectedIndex);
  }

  /** Prints the comparison with the current rules, and returns why they need {@code --force}. */
  private Optional<String> preview(
      CommandSender sender,
      SiteOption site,
      StoredRules rules,
      @Nullable Path folder,
      StoredRules applied)
      throws IOException, InputException {
    Duration limit = readTimeLimit();
    if (limit.isZero()) {
      return Optional.of("these rules were not compared with the current ones");
    }
    progress.begin("Compiling the rules, and simulating their effect", sender.err());
    PolicyPreview preview = new PolicyPreview(rules, folder, sender.printer().out(), sender.err());
    try {
      return preview.run(site, applied, limit);
    } catch (IOException | InputException | RuntimeException | OutOfMemoryError failure) {
      if (isDryRun || !isForced) {
        throw failure;
      }
      sender.warn("the comparison has failed: " + String.join("\n", Diagnostics.messages(failure)));
      return Optional.empty();
    }
  }

  private Duration readTimeLimit() {
    return DurationParser.parseTyped(timeLimit)
        .orElseThrow(() ->
            new UsageException(
                "found `%s`, expected --time-limit to be a duration such as `30s`"
                    .formatted(timeLimit)));
  }
}
