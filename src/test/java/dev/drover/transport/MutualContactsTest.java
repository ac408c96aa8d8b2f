package dev.drover.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MutualContactsTest {
  private static final PeerIdentity A = new PeerIdentity("test", PeerRole.MEMBER, "a");
  private static final PeerIdentity B = new PeerIdentity("test", PeerRole.MEMBER, "b");

  private final MutualContacts ofA = new MutualContacts();
  private final MutualContacts ofB = new MutualContacts();

  private static Instant at(long millis) {
    return Instant.ofEpochMilli(millis);
  }

  @Test
  void bothCountFromTheFailureOfOneDirection() {
    ofB.received(A, Frame.heartbeat(), at(1_000));
    ofA.received(B, ofB.heartbeatFor(A, at(1_100)), at(1_100));

    ofB.received(A, ofA.heartbeatFor(B, at(9_000)), at(9_000));

    assertThat(ofA.lastWith("b")).contains(at(1_000));
    assertThat(ofB.lastWith("a")).contains(at(1_100));
  }

  @Test
  void newConnectionIsAContact() {
    ofA.received(B, Frame.heartbeat(), at(1_000));

    ofA.received(B, Frame.heartbeat(), at(30_000));

    assertThat(ofA.lastWith("b")).contains(at(30_000));
  }
}
