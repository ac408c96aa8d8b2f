package dev.drover.cli;

import dev.drover.change.Polling;
import dev.drover.client.ClusterAccess;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** Answers the requests about rules as a leader of 0.7.0 does. */
public record OlderLeader(ClusterAccess cluster) implements ClusterAccess {
  private static final Set<String> NEW_VERBS =
      Set.of(
          "policy-apply-with-message",
          "policy-check-stored",
          "policy-plan-stored",
          "policy-restore",
          "policy-restore-revision");

  /** Returns the JSON of a snapshot without its last field, which 0.7.0 does not know. */
  public static String withoutRevisions(String snapshot) {
    return snapshot.substring(0, snapshot.indexOf(",\"policyHistory\"")) + "}";
  }

  @Override
  public Channel connect(SiteConfiguration site) throws IOException {
    Channel channel = cluster.connect(site);
    return new Channel() {
      @Override
      public CommandResponse send(String verb, Map<String, String> arguments, Duration timeout)
          throws IOException {
        if (NEW_VERBS.contains(verb)) {
          return CommandResponse.unknown(verb);
        }
        CommandResponse response = channel.send(verb, arguments, timeout);
        return verb.equals("state-export")
            ? response.withText(withoutRevisions(response.text()))
            : response;
      }

      @Override
      public void close() {
        channel.close();
      }
    };
  }

  @Override
  public Polling.Timer timer() {
    return cluster.timer();
  }
}
