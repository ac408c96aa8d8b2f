package dev.drover.replay;

import dev.drover.recording.Recording;
import dev.drover.rules.source.StoredRules;
import dev.drover.scheduler.Scheduler;
import java.time.Instant;

/**
 * A recording with the rules that replay it.
 *
 * @param recordedRules the rules of the recording; the built-in ones if other rules replace them
 */
public record LoadedRecording(Recording recording, Scheduler scheduler, StoredRules recordedRules) {
  public LoadedRecording withScheduler(Scheduler other) {
    return new LoadedRecording(recording, other, recordedRules);
  }

  public Instant time() {
    return recording.summary().time();
  }
}
