package dev.drover.cli.archive;

import dev.drover.change.FailedCommandException;
import dev.drover.change.ShownConfiguration;
import dev.drover.client.ClusterAccess;
import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.format.InputException;
import dev.drover.format.report.JsonMasking;
import dev.drover.format.xml.PrivateParameters;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.ShowState;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.TypedResults;
import dev.drover.recording.ActivityFile;
import dev.drover.recording.RecordingFormat;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Collects the texts of a report. A part that cannot be read is replaced by the reason, because a
 * report is needed most when something does not work.
 */
final class ReportContent {

  private final ClusterAccess access;
  private final SiteConfiguration operatorSite;
  private final Path siteFile;
  private final Instant start;
  private final Instant now;

  /** The secrets of the configuration, once it was read. */
  private Secrets secrets = Secrets.NONE;

  private boolean knowsSecrets;

  /**
   * Creates a collector.
   *
   * @param siteFile the site file of this machine
   * @param start the time of the first event to report
   */
  ReportContent(
      ClusterAccess access,
      SiteConfiguration operatorSite,
      Path siteFile,
      Instant start,
      Instant now) {
    this.access = access;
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
   * Returns the texts by file name, with masked secrets; see {@link #knowsSecrets()}.
   *
   * @param journal returns what the daemon of this node has logged since a time
   */
  Map<String, String> collect(Function<Instant, String> journal) throws IOException {
    Map<String, String> texts = new LinkedHashMap<>();
    texts.put("versions.txt", versions());
    try (CommandSession session = new CommandClient(access, operatorSite).open()) {
      add(texts, "configuration.yaml", () -> configuration(session));
      add(texts, "status.txt", () -> secrets.maskText(send(session, ShowStatus.full(false))));
      add(
          texts,
          "status.json",
          () -> JsonMasking.mask(send(session, ShowStatus.full(true)), secrets));
      add(texts, ActivityFile.EVENTS_TEXT, () -> secrets.maskText(events(session)));
    }
    add(
        texts,
        "history.txt",
        () ->
            secrets.maskText(
                ReportedRecordings.addTo(texts, access, operatorSite, start, secrets)));
    add(texts, "site.yaml", () -> SiteFileWriter.write(SiteFileReader.read(siteFile)));
    add(texts, "journal.txt", () -> secrets.maskText(journal.apply(start)));

    return texts;
  }

  /** Returns whether the collected texts were searched for the configuration's secret values. */
  boolean knowsSecrets() {
    return knowsSecrets;
  }

  private void add(Map<String, String> texts, String name, Part part) {
    try {
      texts.put(name, part.read());
    } catch (IOException | InputException missing) {
      texts.put(
          name, "not available: " + secrets.maskText(String.valueOf(missing.getMessage())) + "\n");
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
    Configuration configuration = ShownConfiguration.read(session).configuration();
    PrivateParameters isPrivate =
        ShownConfiguration.findPrivateParameters(session::send, configuration);
    secrets = Secrets.of(configuration, readAttributes(session), isPrivate);
    // The role `read` receives a configuration that is masked already.
    knowsSecrets =
        ConfigurationSettings.list(configuration).stream()
            .noneMatch(setting -> Secrets.isMasked(setting.name(), setting.value()));
    return ClusterFileWriter.write(
        Secrets.replace(configuration, isPrivate, secret -> Secrets.MASK));
  }

  /**
   * Returns the attributes and options that commands and agents have set, which the file lacks. The
   * role {@code read} gets none, and the cluster masks its responses instead.
   */
  private static List<Map<String, String>> readAttributes(CommandSession session)
      throws IOException, InputException {
    CommandResponse response = session.send(new ShowState());
    if (!response.succeeded()) {
      return List.of();
    }
    ClusterStateSnapshot snapshot =
        RecordingFormat.decodeBase64(response.text(), "the state", ClusterStateSnapshot.class);
    List<Map<String, String>> attributes = new ArrayList<>();
    for (ConfigurationOverride override : snapshot.overrides()) {
      if (override.value() != null) {
        attributes.add(Map.of(override.name(), override.value()));
      }
    }
    for (NodeState node : snapshot.status().nodes()) {
      attributes.add(node.attributes());
      attributes.add(node.privateAttributes());
    }
    return attributes;
  }

  private String events(CommandSession session) throws IOException {
    var response = FailedCommandException.requireSuccess(session.send(new ShowEvents(0, true)));
    return TypedResults.eventsIn(response).stream()
        .filter(event -> !Instant.ofEpochMilli(event.time()).isBefore(start))
        .map(event -> event.index() + " " + Instant.ofEpochMilli(event.time()) + " " + event.text())
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static String send(CommandSession session, OperatorRequest request) throws IOException {
    return FailedCommandException.requireSuccess(session.send(request)).text();
  }
}
