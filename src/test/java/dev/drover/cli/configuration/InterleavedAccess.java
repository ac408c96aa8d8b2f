package dev.drover.cli.configuration;

import dev.drover.change.Polling;
import dev.drover.client.ClusterAccess;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Lets something happen just before or after a command changes an override. */
final class InterleavedAccess implements ClusterAccess {
  /** What happens meanwhile. */
  interface Event {
    void happen() throws IOException;
  }

  private final ClusterAccess cluster;
  private final String moment;
  private final Event event;
  private int changes;

  /**
   * Wraps the access to a cluster.
   *
   * @param moment such as {@code before 1} or {@code after 2}, with the number of the change
   */
  InterleavedAccess(ClusterAccess cluster, String moment, Event event) {
    this.cluster = cluster;
    this.moment = moment;
    this.event = event;
  }

  @Override
  public Channel connect(SiteConfiguration site) throws IOException {
    Channel channel = cluster.connect(site);
    return new Channel() {
      @Override
      public CommandResponse send(String verb, Map<String, String> arguments, Duration timeout)
          throws IOException {
        if (!verb.equals(OverrideConfiguration.VERB)) {
          return channel.send(verb, arguments, timeout);
        }
        changes++;
        reach("before " + changes);
        CommandResponse response = channel.send(verb, arguments, timeout);
        reach("after " + changes);
        return response;
      }

      @Override
      public void close() {
        channel.close();
      }
    };
  }

  private void reach(String now) throws IOException {
    if (now.equals(moment)) {
      event.happen();
    }
  }

  @Override
  public Polling.Timer timer() {
    return cluster.timer();
  }
}
