package dev.drover.cli.simulation;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.TypedTime;
import dev.drover.cli.common.UsageException;
import dev.drover.client.RecordingClient;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.Prose;
import dev.drover.protocol.ClusterActivity;
import dev.drover.recording.ActivityFile;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingList.Gap;
import dev.drover.recording.RecordingSource;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.LoadedRecording;
import dev.drover.replay.RecordingReplay;
import dev.drover.replay.UnpackedArchives;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The recordings that a command reads: those of the running cluster, a report or a directory. */
final class OpenHistory implements AutoCloseable {
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9][\\w.-]*-\\d+");

  private final RecordingSource source;
  private final UnpackedArchives archives;
  private final CommandSpec spec;

  OpenHistory(RecordingSource source, UnpackedArchives archives, CommandSpec spec) {
    this.source = source;
    this.archives = archives;
    this.spec = spec;
  }

  RecordingSource source() {
    return source;
  }

  /**
   * Opens recordings.
   *
   * @param path a report, a data directory or a directory of recordings; null for the cluster
   * @param masksSecrets whether the cluster is to mask secrets for every role
   */
  static OpenHistory open(
      @Nullable Path path, SiteOption site, boolean masksSecrets, CommandSpec spec)
      throws IOException, InputException {
    UnpackedArchives archives = new UnpackedArchives();
    try {
      return new OpenHistory(
          path == null
              ? new RecordingClient(site.access(), site.readOperatorSite(), masksSecrets)
              : new RecordingFolder(findFolder(archives.unpack(List.of(path)).get(0), path)),
          archives,
          spec);
    } catch (IOException | InputException | RuntimeException failure) {
      archives.close();
      throw failure;
    }
  }

  private static Path findFolder(Path root, Path given) throws IOException, InputException {
    // A report has one directory of its own.
    try (Stream<Path> files = Files.walk(root.toRealPath(), 3)) {
      return files
          .filter(file -> Files.isDirectory(root))
          .filter(file -> RecordingFolder.isRecording(file) || file.endsWith(ActivityFile.NAME))
          .findFirst()
          .map(file -> file.resolveSibling(""))
          .orElseThrow(() ->
              new InputException(
                  given.toString(),
                  new Prose("no recordings"),
                  "a report of `drover cluster report`, or the data directory of a member"));
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  /** Lists the recordings since a time. */
  RecordingList list(Instant since) throws IOException {
    RecordingList list = source.list(since);
    return new RecordingList(
        list.recordings(),
        list.gaps().stream()
            .map(gap -> new Gap(gap.kind(), gap.node(), withArchiveNames(gap.text())))
            .toList(),
        list.nodesChangedAt());
  }

  /**
   * Reads the events for a timeline.
   *
   * @param list shows which members do not answer
   */
  ClusterActivity readActivity(RecordingList list) throws IOException, InputException {
    try {
      return source.readActivity(list.silentMembers());
    } catch (InputException invalid) {
      throw archives.withArchiveNames(invalid);
    }
  }

  /** Lists the recordings, with further gaps for those that no longer exist. */
  RecordingList listWithDeletions(Instant since) throws IOException {
    return withFormerNodes(list(since).withDeletedRepetitions(), since);
  }

  private RecordingList withFormerNodes(RecordingList list, Instant since) {
    return source instanceof RecordingClient client
        ? list.withFormerNodes(client.nodes(), since, Instant.now())
        : list;
  }

  String withArchiveNames(String text) {
    return archives.withArchiveNames(text);
  }

  /** Prints a warning for each gap. */
  void warnAbout(List<Gap> gaps) {
    gaps.forEach(
        gap -> Diagnostics.warning(spec.commandLine().getErr(), PrintableText.of(gap.text())));
  }

  /**
   * Returns the recordings up to the one that {@code --at} selects, which is the last.
   *
   * @param at the id of a recording, or a time for the last one until then
   */
  List<RecordingSummary> listUntil(String at) throws IOException {
    Optional<TypedTime> time =
        at.strip().matches("[+-]?\\d+") ? Optional.empty() : TypedTime.parse(at, Instant.now());
    if (time.isEmpty() && !ID.matcher(at).matches()) {
      throw new UsageException(
          "found `%s` after `--at`, expected a time such as `03:12`, `'2026-01-31 03:12 Europe/Berlin'` or `2h`, or an id from `drover history`"
              .formatted(at));
    }
    RecordingList list = list(Instant.MIN).withDeletedRepetitions();
    List<RecordingSummary> all = list.recordings();
    int count = all.size();
    while (count > 0
        && (time.isPresent()
            ? all.get(count - 1).time().isAfter(time.get().end())
            : !all.get(count - 1).id().equals(at))) {
      count--;
    }
    // A former node matters only if it could have decided after the selected recording.
    warnAbout(withFormerNodes(list, count == 0 ? Instant.EPOCH : all.get(count - 1).time()).gaps());
    if (count == 0) {
      String wanted =
          time.map(typed -> "until " + typed.end().truncatedTo(ChronoUnit.SECONDS))
              .orElse("as `" + at + "`");
      String oldest =
          all.isEmpty()
              ? ""
              : "; the oldest is from " + all.get(0).time().truncatedTo(ChronoUnit.SECONDS);
      throw new FailedCommandException(
          "no decision is recorded %s%s%nhint: run `drover history` to list them"
              .formatted(wanted, oldest));
    }
    return all.subList(0, count);
  }

  /**
   * Reads a recording, and loads its rules.
   *
   * @param rulesFolder rules that replace the recorded ones; null for none
   */
  LoadedRecording load(RecordingSummary summary, @Nullable Path rulesFolder)
      throws IOException, InputException {
    try {
      return RecordingLoader.load(
          source.read(summary),
          new RecordingReplay(source, rulesFolder),
          rulesFolder,
          spec.commandLine().getErr());
    } catch (InputException invalid) {
      throw archives.withArchiveNames(invalid);
    }
  }

  @Override
  public void close() throws IOException {
    if (source instanceof RecordingClient client) {
      client.close();
    }
    archives.close();
  }
}
