package dev.drover.daemon.simulation;

import dev.drover.daemon.ClusterMember;
import dev.drover.protocol.ClusterMessage;
import dev.drover.transport.Frame;
import java.nio.charset.StandardCharsets;

/** Lets simulated members take each other for those of the last release. */
public final class ReportedVersions {
  private static final int VERSION_OF_LAST_RELEASE = 7;

  private ReportedVersions() {}

  /** Returns a frame with the version of the protocol that 0.7.0 has, if it has any version. */
  static Frame ofLastRelease(Frame frame) {
    // Each byte is one character, so all others stay as they are.
    String payload = new String(frame.payload(), StandardCharsets.ISO_8859_1);
    String edited =
        payload.replaceAll("\"protocol\":\\d+", "\"protocol\":" + VERSION_OF_LAST_RELEASE);
    return new Frame(frame.kind(), edited.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Sends one member a report of another with the version of the protocol that 0.7.0 has. */
  public static void reportLastRelease(SimulatedMachine sender, SimulatedMachine receiver) {
    ClusterMember member = receiver.member().orElseThrow();
    ClusterMessage report =
        new ClusterMessage.NodeReportMessage(
            sender.member().orElseThrow().nodeWorker().createReport(), VERSION_OF_LAST_RELEASE);
    member.loop().execute(() -> member.messageReceived(sender.identity, null, report));
  }
}
