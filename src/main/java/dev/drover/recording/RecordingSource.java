package dev.drover.recording;

import dev.drover.format.InputException;
import dev.drover.protocol.ClusterActivity;
import java.io.IOException;
import java.time.Instant;
import java.util.Set;

/** Provides recordings, from a running cluster or from files. */
public interface RecordingSource {
  /** Lists the recordings since a time. A member or file that fails becomes a gap in the list. */
  RecordingList list(Instant since) throws IOException;

  /**
   * Reads the events for a timeline.
   *
   * @param unreachable the members that need not be asked
   */
  ClusterActivity readActivity(Set<String> unreachable) throws IOException, InputException;

  /**
   * Reads a listed recording.
   *
   * @throws InputException if it is damaged, or has a later format
   */
  Recording read(RecordingSummary summary) throws IOException, InputException;

  /** Reads one of the {@link Recording#ruleVersions} of a recording. */
  RecordedRules readRules(Recording recording, String version) throws IOException, InputException;
}
