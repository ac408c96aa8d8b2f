package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.RuleWarnings;
import dev.drover.format.InputException;
import dev.drover.recording.RecordedPlan;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingFolder;
import dev.drover.replay.LoadedRecording;
import dev.drover.replay.RecordingReplay;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Loads a recording for a command, and prints the warnings about its rules. */
final class RecordingLoader {
  private RecordingLoader() {}

  /**
   * Reads the file of a recording, whose rules are in the same directory.
   *
   * @param rulesFolder rules that replace the recorded ones; null for none
   */
  static LoadedRecording read(Path file, @Nullable Path rulesFolder, PrintWriter err)
      throws IOException, InputException {
    Recording recording = RecordingFolder.readFile(file);
    return load(
        recording,
        new RecordingReplay(new RecordingFolder(file.resolveSibling("")), rulesFolder),
        rulesFolder,
        err);
  }

  /** Loads the rules, and warns if the recorded ones do not lead to the recorded actions. */
  static LoadedRecording load(
      Recording recording, RecordingReplay replay, @Nullable Path rulesFolder, PrintWriter err)
      throws IOException, InputException {
    if (rulesFolder != null) {
      RuleWarnings.printIfManifestIsMissing(rulesFolder, err);
      return new LoadedRecording(recording, replay.scheduler(recording), new StoredRules(Map.of()));
    }
    if (!RecordedPlan.of(replay.decide(recording)).matches(recording.plan())) {
      Diagnostics.warning(
          err,
          "the replay of `%s` has other actions than the cluster decided%nhint: use the release of Drover that recorded it; `drover policy diff --recorded` lists the differences"
              .formatted(recording.summary().id()));
    }
    return new LoadedRecording(recording, replay.scheduler(recording), replay.rulesOf(recording));
  }
}
