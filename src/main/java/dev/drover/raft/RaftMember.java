package dev.drover.raft;

import dev.drover.transport.peer.PeerIdentity;
import java.util.regex.Pattern;

/**
 * A member that keeps the replicated log.
 *
 * @param name unique in the cluster, see {@link PeerIdentity#checkName}
 * @param host address or name at which the member listens; its certificate must contain it
 * @param port 1 to 65535
 * @param isWitness whether it votes and keeps the log, but never leads
 */
public record RaftMember(String name, String host, int port, boolean isWitness) {
  private static final Pattern HOST = Pattern.compile("[A-Za-z0-9.:_%-]{1,255}");

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if one is invalid; the message quotes it
   */
  public RaftMember {
    PeerIdentity.checkName("member", name);
    if (!HOST.matcher(host).matches()) {
      throw new IllegalArgumentException(
          "member `" + name + "`: host `" + host + "`: expected a name or an address");
    }
    if (port < 1 || port > 65535) {
      throw new IllegalArgumentException(
          "member `" + name + "`: port `" + port + "`: expected 1 to 65535");
    }
  }
}
