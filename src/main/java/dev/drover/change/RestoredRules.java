package dev.drover.change;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ApplyRules;
import dev.drover.protocol.OperatorRequest.CheckStoredRules;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.protocol.OperatorRequest.RestoreRules;
import java.io.IOException;
import java.util.Map;

/** Checks the rules of a backup before a restore changes anything. */
final class RestoredRules {
  private static final String HINT =
      "hint: if a member runs 0.7.0, upgrade it first, because it checks them like new rules; otherwise unpack the backup, correct or delete its directory `rules`, and pack it again";

  private RestoredRules() {}

  /**
   * Has the cluster check rules, and returns the request that stores them.
   *
   * @param files text by path; empty for the built-in rules
   * @throws FailedCommandException if the cluster cannot use them
   */
  static OperatorRequest check(ClusterStore store, Map<String, String> files) throws IOException {
    CommandResponse response = store.request(new CheckStoredRules(files));
    if (!response.result().isUnknownCommand()) {
      requireUsable(response);
      return new RestoreRules(new ApplyRules(files, -1, false, "restored from a backup"));
    }
    // A leader of 0.7.0 takes only new rules. Their effect is unknown without the rest of the
    // backup.
    requireUsable(store.request(new PreviewRules(files, true)));
    return new ApplyRules(files, -1, false);
  }

  private static void requireUsable(CommandResponse response) throws FailedCommandException {
    if (response.succeeded()) {
      return;
    }
    String text =
        response.exitCode() == CommandResponse.INVALID
            ? "nothing was changed: the cluster cannot use the rules of the backup%n%s%n%s"
                .formatted(response.text().stripTrailing(), HINT)
            : "nothing was changed: " + response.text();
    throw new FailedCommandException(response.withText(text));
  }
}
