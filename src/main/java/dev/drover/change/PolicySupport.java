package dev.drover.change;

import dev.drover.change.ShownConfiguration.Requester;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.CheckPolicySupport;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;

/** Makes sure that a cluster understands a policy before it gets one. */
public final class PolicySupport {
  private PolicySupport() {}

  /**
   * Does nothing for a whole copy, or if all members understand policies.
   *
   * @throws FailedCommandException if a member runs an older release
   */
  public static void require(StoredRules rules, Requester sender) throws IOException {
    if (rules.isPolicy()) {
      CommandResponse response = sender.send(new CheckPolicySupport());
      FailedCommandException.requireSuccess(
          response.result().isUnknownCommand()
              ? CommandResponse.rejected(
                  "a member runs an older release, which does not support policies\nhint: upgrade all members first")
              : response);
    }
  }
}
