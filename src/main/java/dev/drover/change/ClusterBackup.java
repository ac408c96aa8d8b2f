package dev.drover.change;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.Role;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.PolicyHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster knows that outlives its nodes.
 *
 * @param configuration the text of the configuration file
 * @param overrides settings that commands have overridden
 * @param rules text of each rule file by path; empty for the built-in rules
 * @param grantedTickets the tickets that the cluster had
 * @param policyHistory null if a leader or command of 0.7.0 or earlier was involved
 */
public record ClusterBackup(
    String configuration,
    List<ConfigurationOverride> overrides,
    Map<String, String> rules,
    List<String> grantedTickets,
    @Nullable PolicyHistory policyHistory) {
  /** The version of the files, which changes if the last release could not read them. */
  private static final String FORMAT = "3";

  /** Backups of format 1 lack moves and bans of one role, and those before format 3 a policy. */
  private static final List<String> READABLE_FORMATS = List.of("1", "2", FORMAT);

  private static final String ABOUT = "about.yaml";
  private static final String CHANGES = "changes.yaml";
  private static final String TICKETS = "tickets.yaml";
  private static final String RULES = "rules/";

  /** One file, because ten copies of all rules could exceed the number of files in an archive. */
  private static final String POLICY_HISTORY = "policy-history.json";

  private static final String CHANGES_COMMENT =
      "# Overrides of the configuration, set by commands such as `drover node standby`\n";

  private static final String TICKETS_COMMENT =
      "# The tickets that were granted. `drover cluster restore` does not grant them again, because another cluster may have them.\n";

  /** Creates a backup without revisions of the policy. */
  public ClusterBackup(
      String configuration,
      List<ConfigurationOverride> overrides,
      Map<String, String> rules,
      List<String> grantedTickets) {
    this(configuration, overrides, rules, grantedTickets, null);
  }

  /** Reads the response to a request for the state. */
  public static ClusterBackup of(CommandResponse exported) throws IOException {
    return of(snapshotIn(exported));
  }

  /** Decodes the response to a request for the state, or throws if the request has failed. */
  public static ClusterStateSnapshot snapshotIn(CommandResponse exported) throws IOException {
    String text = FailedCommandException.requireSuccess(exported).text();
    return MessageCodec.decodeSnapshot(text.getBytes(StandardCharsets.UTF_8));
  }

  public static ClusterBackup of(ClusterStateSnapshot snapshot) {
    return new ClusterBackup(
        snapshot.configurationText(),
        snapshot.overrides().stream()
            .filter(each -> !each.belongsToSwitchover() && !each.isRestart())
            .filter(each -> !each.belongsToDeparture())
            .toList(),
        new TreeMap<>(snapshot.rules()),
        snapshot.status().tickets().stream()
            .filter(ticket -> ticket.granted() && !ticket.standby())
            .map(TicketState::id)
            .toList(),
        snapshot.policyHistory());
  }

  /**
   * Returns the files of a backup by path.
   *
   * @param cluster the name of the cluster
   */
  public Map<String, String> toFiles(String cluster, Instant time) {
    Map<String, String> files = new LinkedHashMap<>();

    StoredRules stored = new StoredRules(rules);
    files.put(ABOUT, "cluster: %s%ntime: \"%s\"%nformat: %s%n".formatted(cluster, time, FORMAT));
    files.put(new ShownConfiguration(0, configuration).fileName(), configuration);
    files.put(
        CHANGES, CHANGES_COMMENT + lines(overrides.stream().map(ClusterBackup::toNode).toList()));
    files.put(
        TICKETS, TICKETS_COMMENT + lines(grantedTickets.stream().map(YamlNodes::text).toList()));
    stored.toFiles().forEach((path, text) -> files.put(RULES + path, text));
    if (policyHistory != null) {
      files.put(
          POLICY_HISTORY, new String(MessageCodec.toJson(policyHistory), StandardCharsets.UTF_8));
    }
    return files;
  }

  private static String lines(List<YamlNode> items) {
    if (items.isEmpty()) {
      return "[]\n";
    }
    StringBuilder text = new StringBuilder();
    items.forEach(item -> text.append("- ").append(YamlNodes.toLine(item)).append('\n'));
    return text.toString();
  }

  private static YamlNode toNode(ConfigurationOverride override) {
    // No command will end a stop that has come from a backup.
    var request = new OverrideConfiguration(override.withOwner(null));
    Map<String, String> values = new LinkedHashMap<>(request.encode().arguments().values());
    Long end = override.endsAt();
    if (end != null) {
      values.put("until", Instant.ofEpochMilli(end).toString());
    }
    return YamlNodes.texts(values);
  }

  /**
   * Reads the files of a backup.
   *
   * @param archive the name of the archive in messages
   * @throws InputException if a file is missing or invalid
   */
  public static ClusterBackup parse(Map<String, String> files, String archive)
      throws InputException {
    YamlNode about = parseFile(files, ABOUT, archive);
    String format =
        about instanceof YamlNode.Mapping map
            ? String.valueOf(YamlNodes.getText(map, "format"))
            : "none";
    if (!READABLE_FORMATS.contains(format)) {
      throw problem(
          archive + "/" + ABOUT,
          "the format " + format,
          "the format %s to %s: a newer Drover wrote this backup"
              .formatted(READABLE_FORMATS.get(0), FORMAT));
    }
    String configuration = files.getOrDefault("cluster.yaml", files.get("cluster.xml"));
    if (configuration == null) {
      throw problem(archive, "no configuration", "a file cluster.yaml or cluster.xml");
    }
    List<ConfigurationOverride> overrides = new ArrayList<>();
    for (YamlNode item : YamlNodes.items(parseFile(files, CHANGES, archive))) {
      if (item instanceof YamlNode.Mapping map) {
        overrides.add(parseOverride(map, archive + "/" + CHANGES));
      }
    }
    List<String> tickets =
        YamlNodes.items(parseFile(files, TICKETS, archive)).stream()
            .filter(item -> item instanceof YamlNode.Scalar text && !text.isMissing())
            .map(item -> item.displayText().toString())
            .toList();
    Map<String, String> rules = new TreeMap<>();
    files.forEach((path, text) -> {
      if ((path.startsWith(RULES) && path.endsWith(".drl"))
          || path.equals(RULES + PolicyManifest.FILE_NAME)) {
        rules.put(path.substring(RULES.length()), text);
      }
    });
    return new ClusterBackup(
        configuration,
        overrides,
        StoredRules.ofFiles(rules).entries(),
        tickets,
        parsePolicyHistory(files, archive));
  }

  private static @Nullable PolicyHistory parsePolicyHistory(
      Map<String, String> files, String archive) throws InputException {
    String json = files.get(POLICY_HISTORY);
    try {
      return json == null
          ? null
          : MessageCodec.fromJson(json.getBytes(StandardCharsets.UTF_8), PolicyHistory.class);
    } catch (IOException damaged) {
      throw new InputException(
          archive + "/" + POLICY_HISTORY,
          new Prose("damaged data"),
          "the revisions as `drover cluster backup` writes them",
          "delete this file from the archive to restore everything else");
    }
  }

  private static YamlNode parseFile(Map<String, String> files, String name, String archive)
      throws InputException {
    String text = files.get(name);
    if (text == null) {
      throw problem(archive, "no file " + name, "an archive that `drover cluster backup` created");
    }
    ProblemCollector problems = ProblemCollector.forStoredText(archive + "/" + name);
    YamlNode node = YamlTreeReader.parse(text, problems);
    problems.throwIfAny();
    return node;
  }

  private static ConfigurationOverride parseOverride(YamlNode.Mapping map, String source)
      throws InputException {
    ProblemCollector problems = ProblemCollector.forStoredText(source);
    String kind = String.valueOf(YamlNodes.getText(map, "kind"));
    String until = YamlNodes.getText(map, "until");
    String role = YamlNodes.getText(map, "role");
    try {
      return new ConfigurationOverride(
          kind.equals("PLACE") ? Kind.LOCATION : Kind.valueOf(kind),
          textOrEmpty(map, "subject"),
          textOrEmpty(map, "name"),
          YamlNodes.getText(map, "value"),
          null,
          until == null ? null : Instant.parse(until).toEpochMilli(),
          role == null ? null : Role.parse(role).orElseThrow(IllegalArgumentException::new),
          null);
    } catch (IllegalArgumentException | DateTimeException invalid) {
      throw problems.stopWith(
          map.position(), YamlNodes.toLine(map), "a change as `drover cluster backup` writes it");
    }
  }

  private static String textOrEmpty(YamlNode.Mapping map, String key) {
    @Nullable String text = YamlNodes.getText(map, key);
    return text == null ? "" : text;
  }

  private static InputException problem(String source, String found, String expected) {
    return new InputException(source, new Prose(found), expected);
  }
}
