package dev.drover.client;

import dev.drover.change.Polling;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Port: how an operator's commands reach the members of a cluster, and wait for them. */
public interface ClusterAccess {
  /** Connects by TLS, and waits in real time. */
  ClusterAccess NETWORK =
      new ClusterAccess() {
        @Override
        public Channel connect(SiteConfiguration site) throws IOException {
          return new NetworkSession(site);
        }

        @Override
        public Polling.Timer timer() {
          return Polling.REAL_TIME;
        }
      };

  /**
   * Starts to connect to the members in an operator's site file.
   *
   * @throws IOException if the certificate cannot be read
   */
  Channel connect(SiteConfiguration site) throws IOException;

  /** Returns the timer of commands that wait for the cluster. */
  Polling.Timer timer();

  /** Carries commands to the first member that answers. Thread-safe. */
  interface Channel extends AutoCloseable {
    /** Sends a verb with its arguments, and returns the response as it arrives. */
    CommandResponse send(String verb, Map<String, String> arguments, Duration timeout)
        throws IOException;

    /** Closes the connections. Commands without a response fail. */
    @Override
    void close();
  }
}
