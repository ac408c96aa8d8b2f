package dev.drover.daemon.simulation;

import dev.drover.format.InputException;
import dev.drover.recording.RecordedPlan;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingFormat;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingMask;
import dev.drover.recording.RecordingSummary;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Checks that each recording replays to the actions that were decided, also with masked secrets.
 */
public final class RecordingCheck {
  /** The time after which the manual expects a recording on the disk. */
  public static final Duration WRITE_TIME = Duration.ofSeconds(3);

  private final SimulatedCluster cluster;

  public RecordingCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Checks the recordings of all members, and returns them, oldest first. */
  public List<Recording> checkAll() {
    List<Recording> recordings = new ArrayList<>();
    try {
      for (SimulatedMachine machine : cluster.machines()) {
        RecordingFolder folder =
            new RecordingFolder(machine.site.dataFolder().resolve(RecordingFolder.NAME));
        RecordingList list = folder.list(Instant.MIN);
        require(list.gaps().isEmpty(), list.gaps().toString());
        for (RecordingSummary summary : list.recordings()) {
          Recording recording = folder.read(summary);
          recordings.add(recording);
          if (recording.ownRules() == null) {
            check(recording);
          }
        }
      }
    } catch (IOException | InputException unreadable) {
      require(false, unreadable.toString());
    }
    require(!recordings.isEmpty(), "no decision is recorded");
    recordings.sort(Comparator.comparing(Recording::summary, RecordingSummary.BY_TIME));
    return recordings;
  }

  private void check(Recording recording) throws IOException, InputException {
    byte[] masked = RecordingFormat.encode(RecordingMask.apply(recording, (agent, name) -> true));
    String id = recording.summary().id();
    require(
        !new String(masked, StandardCharsets.UTF_8).contains(Setup.PASSWORD),
        id + " keeps a secret");
    for (Recording each :
        List.of(
            recording,
            RecordingFormat.decode(new ByteArrayInputStream(masked), id, Recording.class))) {
      RecordedPlan replayed =
          RecordedPlan.of(
              cluster.scheduler.decideWithAgentCalls(each.state(), each.summary().time()));
      require(
          replayed.equals(recording.plan()),
          "%s (masked: %s) was %s, and replays to %s"
              .formatted(id, each.isMasked(), recording.plan(), replayed));
    }
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new Violation(Violation.Guarantee.REPLAY_EQUAL, cluster.time, problem);
    }
  }
}
