package dev.drover.daemon.core;

import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.nio.file.Path;
import java.util.List;

/** Creates settings for tests that need only the name of a member. */
public final class TestSites {
  private TestSites() {}

  public static SiteConfiguration of(String node) {
    Path unused = Path.of("unused");
    return new SiteConfiguration(
        "pair",
        node,
        PeerRole.MEMBER,
        unused,
        List.of(),
        new SiteConfiguration.TlsFiles(unused, unused, unused),
        SiteConfiguration.Heartbeat.DEFAULT,
        SiteConfiguration.ElectionTimeout.DEFAULT,
        SiteConfiguration.Timeouts.DEFAULT,
        SiteConfiguration.ResourceAgents.DEFAULT,
        List.of(),
        null,
        List.of(),
        null,
        SiteConfiguration.RecordingLimits.DEFAULT,
        null);
  }
}
