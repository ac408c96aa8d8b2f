package dev.drover.daemon.simulation;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.DurationParser;
import dev.drover.model.ResourceKind;
import dev.drover.model.RoleCommand;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.SettingSet;
import dev.drover.model.task.Task;
import dev.drover.scheduler.Scheduler;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster file that the simulated cluster runs unchanged, with the policy in its directory and
 * the site settings of the quick start. Each primitive is a service of the same name.
 */
public final class GivenFile {
  private static final Path HOME = Path.of(System.getProperty("drover.home", "."));
  private static final Map<String, GivenFile> FILES = new HashMap<>();
  private static final String EXTRA_RESOURCE =
      "resource create extra systemd:extra op monitor interval=30s";

  /** The agents whose services have no process that a daemon could watch. */
  private static final List<String> AGENTS_WITHOUT_PROCESS =
      List.of("IPaddr2", "Filesystem", "drbd");

  private static @Nullable QuickStart quickStart;

  private final String path;
  private final String text;
  private final SiteConfiguration site;
  private final Configuration configuration;
  private final List<String> nodeNames;
  private final Map<String, ResourceConfig> primitives = new HashMap<>();

  /** The clone of each primitive that has one. */
  private final Map<String, ResourceConfig> clones = new HashMap<>();

  private final Map<String, Task> roleCommands = new HashMap<>();
  private final List<String> chainServices = new ArrayList<>();
  private final List<String> markedServices = new ArrayList<>();
  private @Nullable SignerSettings signer;
  private @Nullable Scheduler scheduler;
  private @Nullable String textWithExtraResource;

  private GivenFile(String path, String text, SiteConfiguration site) throws InputException {
    this.path = path;
    this.text = text;
    this.site = site;
    configuration = ClusterFileReader.read(text, path).configuration();
    nodeNames = configuration.nodes().stream().map(NodeConfig::name).toList();
    for (ResourceConfig top : configuration.resources()) {
      top.selfAndDescendants()
          .filter(resource -> resource.kind() == ResourceKind.PRIMITIVE)
          .forEach(primitive -> add(primitive, top));
    }
  }

  /**
   * Reads a file once.
   *
   * @param path relative to the project; the page of the quick start stands for its result
   */
  public static synchronized GivenFile at(String path) {
    try {
      if (quickStart == null) {
        quickStart = QuickStart.read(HOME);
      }
      if (!FILES.containsKey(path)) {
        String text =
            path.equals(QuickStart.PAGE)
                ? quickStart.clusterFile()
                : Files.readString(HOME.resolve(path));
        FILES.put(path, new GivenFile(path, text, quickStart.site()));
      }
      return FILES.get(path);
    } catch (IOException | InputException e) {
      throw new IllegalArgumentException("`" + path + "` cannot be read: " + e.getMessage(), e);
    }
  }

  /** Returns a file without resources, with the built-in rules and the default site settings. */
  static GivenFile ofNodes(String cluster, List<String> nodes) throws InputException {
    String text = "{cluster: %s, nodes: %s}".formatted(cluster, nodes);
    GivenFile file = new GivenFile("cluster.yaml", text, Setup.of(1, 0).site("n1", Path.of("/")));
    file.scheduler = SimulatedCluster.SCHEDULER;
    return file;
  }

  /** Returns another text with the same policy and site settings. */
  public GivenFile withText(String otherText) throws InputException {
    GivenFile other = new GivenFile(path, otherText, site);
    other.scheduler = scheduler();
    return other;
  }

  private void add(ResourceConfig primitive, ResourceConfig top) {
    primitives.put(primitive.id(), primitive);
    if (top.kind() == ResourceKind.CLONE) {
      clones.put(primitive.id(), top);
    }
    Map<String, String> options = SettingSet.combine(primitive.meta());
    if (Boolean.parseBoolean(options.get(SafeToRunTwice.OPTION))) {
      markedServices.add(primitive.id());
    }
    if (options.containsKey(RoleCommand.QUERY.option())) {
      roleCommands.put(options.get(RoleCommand.PROMOTE.option()), Task.PROMOTE);
      roleCommands.put(options.get(RoleCommand.DEMOTE.option()), Task.DEMOTE);
      roleCommands.put(options.get(RoleCommand.QUERY.option()), Task.MONITOR);
    }
    if (options.containsKey(SignerSettings.OPTION)) {
      signer =
          new SignerSettings(
              primitive.id(),
              maxPromoted(primitive.id()) > 0,
              Duration.ofMillis(
                  DurationParser.parseMillisOrZero(options.get(SignerSettings.OPTION))),
              CheckConfig.in(configuration)
                  .filter(CheckConfig::readsBlockTime)
                  .findFirst()
                  .orElseThrow());
    }
    if (!isNodeCheck(primitive.id())
        && CheckConfig.decisiveIn(options).stream().anyMatch(CheckConfig::needsNumber)) {
      chainServices.add(primitive.id());
    }
  }

  public String path() {
    return path;
  }

  public String text() {
    return text;
  }

  /**
   * Returns the file with one more resource, which has nothing to do with the others. If they are
   * safe to run twice, it is too, because a service without the mark ends the failover of all.
   */
  synchronized String textWithExtraResource() {
    if (textWithExtraResource == null) {
      try {
        String mark = markedServices.isEmpty() ? "" : " meta " + SafeToRunTwice.OPTION + "=true";
        textWithExtraResource = QuickStart.edit(text, List.of(EXTRA_RESOURCE + mark));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return textWithExtraResource;
  }

  /** Returns the built-in rules with those of the policy, which are compiled once. */
  public synchronized Scheduler scheduler() {
    if (scheduler == null) {
      Path folder = HOME.resolve(path).getParent();
      scheduler =
          Files.exists(folder.resolve("policy.yaml"))
              ? SchedulerLoader.create(folder)
              : SimulatedCluster.SCHEDULER;
    }
    return scheduler;
  }

  /** Returns the site file whose periods and network check all members have. */
  SiteConfiguration site() {
    return site;
  }

  public Configuration configuration() {
    return configuration;
  }

  public List<String> nodeNames() {
    return nodeNames;
  }

  /** Returns a cluster option, or its default. */
  public String option(String name, String defaultValue) {
    return SettingSet.combine(configuration.options()).getOrDefault(name, defaultValue);
  }

  /** Returns the services that follow a chain, and report its height to their checks. */
  public List<String> chainServices() {
    return chainServices;
  }

  /** Returns the primitive that has a handover. */
  public Optional<SignerSettings> signer() {
    return Optional.ofNullable(signer);
  }

  /** Returns the time that a handover may add to a start; zero if the file has none. */
  public Duration handoverTime() {
    return signer().map(SignerSettings::maxWait).orElse(Duration.ZERO);
  }

  /** Returns the services that are marked as safe to run twice. */
  public List<String> markedServices() {
    return markedServices;
  }

  public boolean isNodeCheck(String service) {
    return primitives.containsKey(service)
        && CheckConfig.NODE_AGENT.equals(primitives.get(service).agent());
  }

  public boolean isCloned(String service) {
    return clones.containsKey(service);
  }

  /** Returns on how many machines a service may be promoted; 0 if it has no roles. */
  public int maxPromoted(String service) {
    Map<String, String> options =
        isCloned(service) ? SettingSet.combine(clones.get(service).meta()) : Map.of();
    return Boolean.parseBoolean(options.get("promotable"))
        ? Integer.parseInt(options.getOrDefault("promoted-max", "1"))
        : 0;
  }

  public boolean setsPromotionScore(String service) {
    return maxPromoted(service) > 0 && primitives.get(service).agent().standard().equals("ocf");
  }

  public boolean hasProcess(String service) {
    return !primitives.containsKey(service)
        || !AGENTS_WITHOUT_PROCESS.contains(primitives.get(service).agent().type());
  }

  /** Returns what a role command does to its service. */
  Task taskOf(String command) {
    return roleCommands.get(command);
  }
}
