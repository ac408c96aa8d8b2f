package dev.drover.cli.archive;

import dev.drover.cli.common.FailedCommandException;
import dev.drover.cli.common.ShownConfiguration;
import dev.drover.controller.protocol.OperatorRequest;
import dev.drover.controller.protocol.OperatorRequest.ShowEvents;
import dev.drover.controller.protocol.OperatorRequest.ShowStatus;
import dev.drover.daemon.command.client.CommandClient;
import dev.drover.daemon.command.client.CommandClient.CommandSession;
import dev.drover.executor.process.SecretMasking;
import dev.drover.format.InputException;
import dev.drover.format.yaml.MaskedClusterFile;
import dev.drover.format.yaml.MaskedClusterFile.MaskedText;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Collects the texts of a report. A part that cannot be read is replaced by the reason, because a
 * report is needed most when something does not work.
 */
final class ReportContent {
  /** Shorter secrets are masked by the names of their settings only, as they are part of words. */
  private static final int MIN_SECRET_LENGTH = 4;

  private static final Pattern PRIVATE_KEY =
      Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(-----END [A-Z ]*-----|\\z)");

  private final SiteConfiguration operatorSite;
  private final Path siteFile;
  private final Instant start;
  private final Instant now;
  private final Set<String> secrets = new HashSet<>();

  /**
   * Creates a collector.
   *
   * @param siteFile the site file of this machine
   * @param start the time of the first event to report
   */
  ReportContent(SiteConfiguration operatorSite, Path siteFile, Instant start, Instant now) {
    this.operatorSite = operatorSite;
    this.siteFile = siteFile;
    this.start = start;
    this.now = now;
  }

  /** A part of the report. */
  private interface Part {
    String read() throws IOException, InputException;
  }

  /**
   * Returns the texts by file name, without secrets.
   *
   * @param journal returns what the daemon of this node has logged since a time
   */
  Map<String, String> collect(Function<Instant, String> journal) throws IOException {
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put("versions.txt", versions());
    try (CommandSession session = new CommandClient(operatorSite).open()) {
      add(texts, "configuration.yaml", () -> configuration(session));
      add(texts, "status.txt", () -> send(session, ShowStatus.full(false)));
      add(texts, "status.json", () -> send(session, ShowStatus.full(true)));
      add(texts, "events.txt", () -> events(session));
    }
    add(texts, "site.yaml", () -> Files.readString(siteFile, StandardCharsets.UTF_8));
    add(texts, "journal.txt", () -> journal.apply(start));
    texts.replaceAll((name, text) -> mask(text));
    return texts;
  }

  private static void add(Map<String, String> texts, String name, Part part) {
    try {
      texts.put(name, part.read());
    } catch (IOException | InputException missing) {
      texts.put(name, "not available: " + missing.getMessage() + "\n");
    }
  }

  private String versions() {
    String version = ReportContent.class.getPackage().getImplementationVersion();
    return """
        time: %s
        cluster: %s
        drover: %s
        java: %s
        system: %s %s %s
        processors: %d
        """
        .formatted(
            now,
            operatorSite.cluster(),
            version == null ? "not packaged" : version,
            Runtime.version(),
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"),
            Runtime.getRuntime().availableProcessors());
  }

  /** Returns the configuration without comments, which may contain passwords, too. */
  private String configuration(CommandSession session) throws IOException, InputException {
    MaskedText masked =
        MaskedClusterFile.write(
            ShownConfiguration.read(session).configuration(),
            SecretMasking::mayBeSecret,
            SecretMasking::maskSettings);
    secrets.addAll(masked.secrets());
    return masked.text();
  }

  private String events(CommandSession session) throws IOException {
    return send(session, new ShowEvents(0, false))
        .lines()
        .filter(this::isRecent)
        .collect(Collectors.joining("\n", "", "\n"));
  }

  /** Returns whether an event, which begins with its index and time, is to be reported. */
  private boolean isRecent(String event) {
    String[] words = event.split(" ", 3);
    try {
      return words.length < 2 || !Instant.parse(words[1]).isBefore(start);
    } catch (DateTimeException continuedLine) {
      return true;
    }
  }

  private static String send(CommandSession session, OperatorRequest request) throws IOException {
    return FailedCommandException.requireSuccess(session.send(request)).text();
  }

  /** Masks what the configuration keeps secret wherever it occurs, and what looks like a secret. */
  private String mask(String text) {
    String masked = PRIVATE_KEY.matcher(text).replaceAll("***");
    List<String> longestFirst =
        secrets.stream()
            .filter(secret -> secret.length() >= MIN_SECRET_LENGTH)
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    for (String secret : longestFirst) {
      masked = masked.replace(secret, "***");
    }
    return SecretMasking.maskSettings(masked);
  }
}
