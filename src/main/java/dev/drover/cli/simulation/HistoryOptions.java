package dev.drover.cli.simulation;

import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.StartTime;
import dev.drover.format.InputException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that select the recordings of {@code history} and {@code policy diff}. */
final class HistoryOptions {
  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "Use only decisions since a time such as `2026-01-31T03:00` (UTC), or within a period such as `2h`.")
  private @Nullable String since;

  @Option(
      names = "--from",
      paramLabel = "REPORT|DIR",
      description =
          "Read a report of `drover cluster report`, or the data directory of a member (default: the running cluster).")
  private @Nullable Path path;

  @Mixin private SiteOption site = new SiteOption();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  Instant since() {
    return since == null ? Instant.MIN : StartTime.parse(since, Instant.now());
  }

  OpenHistory open() throws IOException, InputException {
    return OpenHistory.open(path, site, false, spec);
  }

  /** Opens the recordings for something that is shared, and so must not contain secrets. */
  OpenHistory openMasked() throws IOException, InputException {
    return OpenHistory.open(path, site, true, spec);
  }

  /** Returns the arguments with which {@code drover why} finds the same recordings. */
  List<String> whyArguments() {
    if (path != null) {
      return List.of(path.toString());
    }
    boolean namesSite = spec.commandLine().getParseResult().hasMatchedOption("--site");
    return namesSite ? List.of("--site", site.file().toString()) : List.of();
  }
}
