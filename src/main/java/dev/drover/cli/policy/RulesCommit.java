package dev.drover.cli.policy;

import dev.drover.change.ClusterStore;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.UsageException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ApplyRules;
import dev.drover.protocol.OperatorRequest.RestoreRules;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.PolicyRevision;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Has the members try some rules and switch to them, as the options of a command say. */
final class RulesCommit {
  /** What a command prints as its progress meanwhile. */
  static final String STEP = "Trying and loading the rules on the members";

  @Option(
      names = "--skip-offline",
      description =
          "Continue without unreachable members. A member that cannot load the rules later reports that in `drover status`.")
  private boolean skipsMissing;

  private @Nullable String message;

  @Option(
      names = "--message",
      paramLabel = "TEXT",
      description = "The reason for the change, for `drover policy history` and the events.")
  void setMessage(@Nullable String text) {
    try {
      PolicyRevision.checkMessage(text);
    } catch (IllegalArgumentException invalid) {
      throw new UsageException("`--message`: " + invalid.getMessage());
    }
    message = text;
  }

  /**
   * Applies new rules, and returns the exit code.
   *
   * @param expectedIndex the index of the rules that are to be replaced; below 0 for any
   */
  int apply(CommandSender sender, StoredRules rules, long expectedIndex) throws IOException {
    CommandResponse response =
        sender.send(new ApplyRules(rules.entries(), expectedIndex, skipsMissing, message));
    if (message != null && response.result().isUnknownCommand()) {
      sender.warn("the leader runs 0.7.0, which cannot store the message");
      response = sender.send(new ApplyRules(rules.entries(), expectedIndex, skipsMissing));
    }
    return printResult(sender, response, PolicyRevision.fingerprintOf(rules.entries()));
  }

  /**
   * Applies an earlier revision, and returns the exit code.
   *
   * @param expectedIndex the index at which the current revision was applied
   */
  int rollBack(
      CommandSender sender, PolicyRevision current, PolicyRevision earlier, long expectedIndex)
      throws IOException {
    String reason = Objects.requireNonNullElse(message, "rollback from " + current.fingerprint());
    ApplyRules change = new ApplyRules(earlier.files(), expectedIndex, skipsMissing, reason);
    return printResult(sender, sender.send(new RestoreRules(change)), earlier.fingerprint());
  }

  private int printResult(CommandSender sender, CommandResponse response, String revision)
      throws IOException {
    long index = ClusterStore.requireCommitted(response).index();
    String members = skipsMissing ? "all reachable members" : "all members";
    return sender.print(
        "%s use these rules as of index %d (revision %s)".formatted(members, index, revision));
  }
}
