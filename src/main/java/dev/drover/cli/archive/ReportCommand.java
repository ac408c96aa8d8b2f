package dev.drover.cli.archive;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.StartTime;
import dev.drover.format.InputException;
import dev.drover.format.TextArchive;
import dev.drover.recording.RecordingFolder;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover cluster report}, which gathers what people need who help. */
@Command(
    name = "report",
    description = {
      "Collect diagnostics in a `.tar.gz` archive of text files: status, events, recorded decisions, configuration, versions, and the site file and journal of this node.",
      "Passwords and keys are masked; a warning says if that is incomplete. Run it on each node for its journal."
    },
    footer = "  drover cluster report --since 2h report.tar.gz")
public final class ReportCommand implements Callable<Integer> {
  private static final DateTimeFormatter FILE_TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  @Mixin private SiteOption site = new SiteOption();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      defaultValue = "1d",
      description =
          "Include events, decisions and the journal since this time, such as `2026-01-31T03:00` (UTC) or `2h` (default: ${DEFAULT-VALUE}).")
  private String since = "";

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description =
          "The archive to create. It must not exist yet (default: drover-report-NODE-TIME.tar.gz).")
  private @Nullable Path file;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Instant start = StartTime.parse(since, now);
    SiteConfiguration ownSite = site.readSite();
    String name = "drover-report-%s-%s".formatted(ownSite.node(), FILE_TIME.format(now));
    Path chosen = file;
    Path archive = chosen == null ? Path.of(name + ".tar.gz") : chosen;
    ReportContent content =
        new ReportContent(site.access(), site.readOperatorSite(), site.file(), start, now);
    Map<String, String> texts = content.collect(new JournalReader()::read);
    TextArchive.write(archive, name, texts, now);
    PrintWriter out = spec.commandLine().getOut();
    out.printf(
        "Saved %s in %s.%n",
        texts.keySet().stream()
            .map(path -> ReportedRecordings.isPart(path) ? RecordingFolder.NAME : path)
            .distinct()
            .collect(Collectors.joining(", ")),
        archive);
    if (content.knowsSecrets()) {
      out.println(
          "Passwords and keys are masked. Names, addresses, rules and log messages are not: review the report before you share it.");
    } else {
      out.flush();
      Diagnostics.warning(
          spec.commandLine().getErr(),
          "the report may contain passwords: the secrets of the configuration could not be read, so only text that looks like a secret is masked in the journal\nhint: review the report before you share it, or create it with the role `operate` while the cluster has a leader");
    }
    return ExitCode.OK.number();
  }
}
