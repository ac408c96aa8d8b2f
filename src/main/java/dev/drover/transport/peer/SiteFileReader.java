package dev.drover.transport.peer;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlTreeReader;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the site file of a node, {@code site.yaml}. {@code docs/schema/site.schema.json} describes
 * its keys.
 */
public final class SiteFileReader {
  private static final List<String> KEYS =
      List.of(
          "cluster",
          "node",
          "role",
          "data",
          "members",
          "tls",
          "heartbeat",
          "election",
          "grace-periods",
          "resource-agents",
          "reach",
          "watchdog",
          "agents",
          "metrics",
          "recordings");

  /** The current name for each key in the site files that release 0.2.0 has written. */
  static final Map<String, String> FORMER_KEYS =
      Map.of("patience", "grace-periods", "standstill", "hang", "at-once", "max-concurrent");

  private static final int MAX_NETWORK_CHECK_ADDRESSES = 16;

  /** The port of the echo service. Even if it is closed, a running host answers. */
  private static final int ECHO_PORT = 7;

  private final ProblemCollector problemCollector;
  private final MapReader mapReader;
  private final SitePathAndTimeoutReader settingsReader;

  private SiteFileReader(ProblemCollector problemCollector, MapReader mapReader, Path folder) {
    this.problemCollector = problemCollector;
    this.mapReader = mapReader;
    this.settingsReader = new SitePathAndTimeoutReader(problemCollector, folder);
  }

  /**
   * Reads a file. Its paths are relative to its directory.
   *
   * @throws InputException with all problems, if the file is invalid
   */
  public static SiteConfiguration read(Path file) throws InputException {
    Path folder = file.toAbsolutePath().normalize().resolveSibling("");
    return read(
        YamlTreeReader.load(file, ProblemCollector.forStoredText(file.toString())),
        file.toString(),
        folder);
  }

  /**
   * Reads a text.
   *
   * @param source name of the text in messages
   * @param folder directory to which paths are relative
   * @throws InputException with all problems, if the text is invalid
   */
  public static SiteConfiguration read(String text, String source, Path folder)
      throws InputException {
    ProblemCollector problemCollector = ProblemCollector.forStoredText(source);
    MapReader mapReader =
        MapReader.open(
            MapReader.withCurrentKeys(
                YamlTreeReader.parse(text, problemCollector), FORMER_KEYS, problemCollector),
            "a site",
            KEYS,
            problemCollector);
    return new SiteFileReader(problemCollector, mapReader, folder).readSite();
  }

  private SiteConfiguration readSite() throws InputException {
    String cluster = readName("cluster");
    String node = readName("node");
    PeerRole role = readRole();
    YamlNode membersNode = mapReader.requiredNode("members");
    List<SiteConfiguration.Member> members =
        mapReader.hasKey("members")
            ? new MemberListReader(problemCollector).read(membersNode)
            : List.of();
    if (role != null && !members.isEmpty()) {
      checkRole(node, role, members);
    }
    Path dataFolder =
        settingsReader.readPath(mapReader, "data", SiteConfiguration.DEFAULT_DATA_FOLDER);
    SiteConfiguration.TlsFiles tls = settingsReader.readTlsFiles(mapReader.node("tls"));
    SiteConfiguration.Heartbeat heartbeat =
        settingsReader.readHeartbeat(mapReader.node("heartbeat"));
    SiteConfiguration.ElectionTimeout electionTimeout =
        settingsReader.readElectionTimeout(mapReader.node("election"));
    SiteConfiguration.Timeouts timeouts =
        settingsReader.readTimeouts(mapReader.node("grace-periods"));
    SiteConfiguration.ResourceAgents resourceAgents =
        settingsReader.readResourceAgents(mapReader.node("resource-agents"));
    List<Address> networkCheckAddresses =
        AddressReader.readList(
            mapReader, "reach", ECHO_PORT, MAX_NETWORK_CHECK_ADDRESSES, problemCollector);
    Path watchdogDevice =
        mapReader.hasKey("watchdog")
            ? settingsReader.readPath(mapReader, "watchdog", Path.of(""))
            : null;
    List<String> workerNodes = readWorkerNodes(members);
    Address metricsAddress = settingsReader.readMetricsAddress(mapReader.node("metrics"));
    SiteConfiguration.RecordingLimits recordingLimits =
        settingsReader.readRecordingLimits(mapReader.node("recordings"));
    problemCollector.throwIfAny();
    return new SiteConfiguration(
        cluster,
        node,
        role == null ? PeerRole.OPERATOR : role,
        dataFolder,
        members,
        tls,
        heartbeat,
        electionTimeout,
        timeouts,
        resourceAgents,
        networkCheckAddresses,
        watchdogDevice,
        workerNodes,
        metricsAddress,
        recordingLimits,
        null);
  }

  private String readName(String key) {
    String name = mapReader.requiredText(key);
    if (!name.isEmpty() && !PeerIdentity.isValidName(name)) {
      problemCollector.add(mapReader.valuePosition(key), name, PeerIdentity.NAME_RULE, null);
    }
    return name;
  }

  private @Nullable PeerRole readRole() {
    if (!mapReader.hasKey("role")) {
      mapReader.addMissing("role");
      return null;
    }
    // What an operator may do is in the certificate only.
    List<String> words =
        Stream.of(PeerRole.values())
            .filter(role -> role == PeerRole.OPERATOR || !role.isOperator())
            .map(PeerRole::text)
            .toList();
    String word = mapReader.oneOf("role", words);
    return word == null ? null : PeerRole.parse(word).orElseThrow();
  }

  /** Checks that the node is in {@code members} with the same role, if its role has a vote. */
  private void checkRole(String node, PeerRole role, List<SiteConfiguration.Member> members) {
    Optional<SiteConfiguration.Member> membersNode =
        members.stream().filter(member -> member.name().equals(node)).findFirst();
    boolean hasVote = role == PeerRole.MEMBER || role == PeerRole.WITNESS;
    if (membersNode.isPresent() && membersNode.get().role() != role) {
      String listedRole = membersNode.get().role().text();
      problemCollector.add(
          mapReader.valuePosition("role"),
          role.text(),
          listedRole + ", like the entry of `" + node + "` under members",
          SpellingSuggestion.didYouMean(listedRole));
    } else if (membersNode.isEmpty() && hasVote && !node.isEmpty()) {
      problemCollector.addUnknownWord(
          mapReader.valuePosition("node"),
          node,
          "the name of a " + role.text() + " that is listed under members",
          members.stream()
              .filter(member -> member.role() == role)
              .map(SiteConfiguration.Member::name)
              .toList());
    }
  }

  private List<String> readWorkerNodes(List<SiteConfiguration.Member> members) {
    Set<String> names = new LinkedHashSet<>();
    for (YamlNode.Scalar text : mapReader.texts("agents")) {
      String name = text.value();
      if (!PeerIdentity.isValidName(name)) {
        problemCollector.add(text.position(), name, PeerIdentity.NAME_RULE, null);
      } else if (members.stream().anyMatch(member -> member.name().equals(name))) {
        problemCollector.add(
            text.position(), name, "the name of a node that is not a member", null);
      } else if (!names.add(name)) {
        problemCollector.add(text.position(), name, "each agent once", null);
      }
    }
    if (names.size() > NodeList.MAX_WORKER_NODES) {
      problemCollector.add(
          mapReader.valuePosition("agents"),
          new Prose(names.size() + " agents"),
          "at most " + NodeList.MAX_WORKER_NODES,
          null);
    }
    return List.copyOf(names);
  }
}
