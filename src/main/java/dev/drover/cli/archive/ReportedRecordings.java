package dev.drover.cli.archive;

import dev.drover.cli.common.HistoryReport;
import dev.drover.client.ClusterAccess;
import dev.drover.client.RecordingClient;
import dev.drover.format.InputException;
import dev.drover.model.config.Secrets;
import dev.drover.protocol.ClusterActivity;
import dev.drover.recording.ActivityFile;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingFormat;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingSummary;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects the recordings of all members for a report, with masked secrets. */
final class ReportedRecordings {
  /** The limits of a report; older recordings are left out. */
  private static final int MAX_COUNT = 2000;

  private static final int MAX_CHARACTERS = 64 << 20;
  private static final Duration MAX_TIME = Duration.ofMinutes(2);

  private ReportedRecordings() {}

  /**
   * Adds the recordings since a time, their rules and the events of a timeline to a report.
   *
   * @param secrets those that the members may not have masked in events
   * @return the history for people, which also says what is missing
   */
  static String addTo(
      Map<String, String> texts,
      ClusterAccess access,
      SiteConfiguration site,
      Instant since,
      Secrets secrets)
      throws IOException {
    try (RecordingClient client = new RecordingClient(access, site, true)) {
      RecordingList list = client.list(since);
      StringBuilder history = new StringBuilder();
      List<RecordingSummary> summaries = new ArrayList<>(list.recordings());
      list.gaps().forEach(gap -> history.append("warning: ").append(gap.text()).append('\n'));
      try {
        ClusterActivity activity = client.readActivity(list.silentMembers());
        add(
            texts,
            ActivityFile.NAME,
            activity.since(since.toEpochMilli()).mapTexts(secrets::maskText));
      } catch (IOException missing) {
        history.append("warning: ").append(missing.getMessage()).append('\n');
      }
      Instant end = Instant.now().plus(MAX_TIME);
      long characters = 0;
      int remaining = list.recordings().size();
      while (remaining > 0
          && texts.size() < MAX_COUNT
          && characters < MAX_CHARACTERS
          && Instant.now().isBefore(end)) {
        RecordingSummary summary = list.recordings().get(--remaining);
        try {
          Recording recording = client.read(summary);
          // Only this summary lacks the private parameters that have been changed since.
          summaries.set(remaining, recording.summary());
          characters += add(texts, summary.id() + RecordingFolder.RECORDING_EXTENSION, recording);
          for (String version : recording.ruleVersions()) {
            String name = version + RecordingFolder.RULES_EXTENSION;
            characters +=
                texts.containsKey(path(name))
                    ? 0
                    : add(texts, name, client.readRules(recording, version));
          }
        } catch (IOException | InputException missing) {
          history.append(
              "warning: `%s` cannot be replayed from this report: %s%n"
                  .formatted(summary.id(), missing.getMessage()));
        }
      }
      return summaries.stream().map(HistoryReport::toText).collect(Collectors.joining())
          + history
          + (remaining == 0
              ? ""
              : "warning: the report is full, so it lacks the recordings of the first %d decisions%n"
                  .formatted(remaining));
    }
  }

  /** Returns whether a text of a report is a recording, or its rules. */
  static boolean isPart(String path) {
    return path.startsWith(path(""));
  }

  private static String path(String name) {
    return RecordingFolder.NAME + "/" + name;
  }

  private static int add(Map<String, String> texts, String name, Record value) {
    String text = new String(RecordingFormat.encode(value), StandardCharsets.UTF_8);
    texts.put(path(name), text);
    return text.length();
  }
}
