package dev.drover.recording;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.protocol.ClusterActivity;
import dev.drover.protocol.ClusterActivity.Event;
import dev.drover.state.Checkpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the events that a report has for a timeline. */
public final class ActivityFile {
  /** The name of the file, which is beside the recordings. */
  public static final String NAME = "cluster.activity";

  /** The events as text, which is all that a report of release 0.7.0 has. */
  public static final String EVENTS_TEXT = "events.txt";

  private static final Pattern EVENT = Pattern.compile("(\\d{1,18}) (\\d{4}-\\S+Z) (.*)");
  private static final int MAX_EVENTS = 10_000;

  private ActivityFile() {}

  /** Reads the events that belong to a directory of recordings. */
  static ClusterActivity read(Path folder) throws IOException, InputException {
    Path file = folder.resolve(NAME);
    if (Files.exists(file)) {
      return RecordingFormat.decode(
          Files.newInputStream(file), file.toString(), ClusterActivity.class);
    }
    Path text = folder.resolveSibling(EVENTS_TEXT);
    List<Event> events = Files.exists(text) ? readText(text) : List.of();
    if (events.isEmpty()) {
      throw new InputException(
          folder.toString(),
          new Prose("no events"),
          "a report of `drover cluster report`, made while a member answered",
          "without `--timeline`, the command lists the recorded decisions");
    }
    long end = events.get(events.size() - 1).time();
    return new ClusterActivity(
        "", end, true, events, List.of(), new Checkpoint(List.of()), Map.of(), null);
  }

  private static List<Event> readText(Path file) throws IOException, InputException {
    try (Stream<String> lines = Files.lines(file)) {
      return lines
          .map(EVENT::matcher)
          .filter(Matcher::matches)
          .limit(MAX_EVENTS)
          .map(ActivityFile::toEvent)
          .toList();
    } catch (DateTimeParseException | UncheckedIOException damaged) {
      throw new InputException(
          file.toString(), new Prose("damaged data"), "an index, a time and a text in each line");
    }
  }

  private static Event toEvent(Matcher line) {
    long time = Instant.parse(line.group(2)).toEpochMilli();
    return new Event(Long.parseLong(line.group(1)), time, false, line.group(3), null, null);
  }
}
