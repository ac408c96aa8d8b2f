package dev.drover.format;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** The services of a Compose project, as {@code compose config} prints them. */
public final class ComposeFile {
  /** The keys by which a service has others started with it. */
  private static final List<String> DEPENDENCY_KEYS =
      List.of("depends_on", "ipc", "links", "network_mode", "pid", "volumes_from");

  /** With any other pull policy, each {@code up} may get a new image. */
  private static final Set<String> KEEPING_PULL_POLICIES =
      Set.of("missing", "if_not_present", "never");

  /**
   * A file or directory of the machine that a project mounts.
   *
   * @param section the kind of its owner, such as {@code service}
   * @param owner the service, volume, secret or config
   * @param target where a service sees it; empty for the others
   */
  public record HostPath(String section, String owner, String target, String path) {
    /** Whether another one is the same mount, whatever its path. */
    public boolean isSameMount(HostPath other) {
      return section.equals(other.section)
          && owner.equals(other.owner)
          && target.equals(other.target);
    }
  }

  private final Map<?, ?> root;
  private final Map<?, ?> services;
  private final Map<?, ?> volumes;

  private ComposeFile(Map<?, ?> root, Map<?, ?> services) {
    this.root = root;
    this.services = services;
    this.volumes = mapOf(root.get("volumes"));
  }

  /** Reads a file; empty if it is none. The cause is dropped, because it may quote a secret. */
  public static Optional<ComposeFile> parse(String text) {
    try {
      Object root = new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
      return root instanceof Map<?, ?> file && file.get("services") instanceof Map<?, ?> services
          ? Optional.of(new ComposeFile(file, services))
          : Optional.empty();
    } catch (YAMLException invalid) {
      return Optional.empty();
    }
  }

  public boolean has(String service) {
    return services.containsKey(service);
  }

  /** Returns the settings of a service; empty if it is not printed. */
  public Optional<Map<?, ?>> settingsOf(String service) {
    return services.get(service) instanceof Map<?, ?> settings
        ? Optional.of(settings)
        : Optional.empty();
  }

  /** Returns the settings of a volume; empty if the project declares none with this key. */
  public Optional<Map<?, ?>> volume(String key) {
    if (!volumes.containsKey(key)) {
      return Optional.empty();
    }
    return Optional.of(volumes.get(key) instanceof Map<?, ?> settings ? settings : Map.of());
  }

  /**
   * Returns the services that start with some named ones; all if none is named, or one is unknown.
   */
  public Set<String> startedWith(List<String> named) {
    Deque<String> pending = new ArrayDeque<>(named);
    if (named.isEmpty() || !named.stream().allMatch(this::has)) {
      services.keySet().forEach(name -> pending.add(String.valueOf(name)));
    }
    Set<String> started = new HashSet<>();
    while (!pending.isEmpty()) {
      String service = pending.remove();
      if (started.add(service)) {
        dependenciesOf(service).forEach(pending::add);
      }
    }
    return started;
  }

  /** A service that is not printed, because its profile is not enabled, may have a policy too. */
  public boolean mayHaveRestartPolicy(String service) {
    return settingsOf(service).isEmpty() || findRestartPolicy(service).isPresent();
  }

  /** Describes each restart policy of the services that start with some named ones. */
  public List<String> describeRestartPolicies(List<String> named) {
    return startedWith(named).stream()
        .sorted()
        .flatMap(service ->
            findRestartPolicy(service).stream()
                .map(line -> "the service `%s` has `%s`".formatted(service, line)))
        .toList();
  }

  /** Returns the setting that gives the containers of a service a restart policy. */
  private Optional<String> findRestartPolicy(String service) {
    Map<?, ?> settings = mapOf(services.get(service));
    if (settings.get("restart") instanceof String policy && !List.of("", "no").contains(policy)) {
      return Optional.of("restart: " + policy);
    }
    Map<?, ?> deploy = mapOf(settings.get("deploy"));
    boolean isRestarted =
        deploy.containsKey("restart_policy")
            && !"none".equals(mapOf(deploy.get("restart_policy")).get("condition"));
    return isRestarted ? Optional.of("deploy.restart_policy") : Optional.empty();
  }

  /** Whether {@code up} may replace a container of a service that it has just created. */
  public boolean mayRecreate(String service) {
    return mapOf(services.get(service)).get("pull_policy") instanceof String policy
        && !KEEPING_PULL_POLICIES.contains(policy);
  }

  /** Whether a service should have no container. */
  public boolean hasNoReplicas(String service) {
    Map<?, ?> settings = mapOf(services.get(service));
    return Stream.of(settings.get("scale"), mapOf(settings.get("deploy")).get("replicas"))
        .anyMatch(count -> String.valueOf(count).equals("0"));
  }

  /** Returns what the project mounts when some named services start. */
  public List<HostPath> hostPaths(List<String> named) {
    List<HostPath> paths = new ArrayList<>();
    for (String service : new TreeSet<>(startedWith(named))) {
      if (mapOf(services.get(service)).get("volumes") instanceof List<?> mounts) {
        mounts.forEach(mount -> readMount(service, mount).ifPresent(paths::add));
      }
    }
    volumes.forEach((name, volume) -> {
      if (mapOf(mapOf(volume).get("driver_opts")).get("device") instanceof String device) {
        paths.add(new HostPath("volume", String.valueOf(name), "", device));
      }
    });
    for (String section : List.of("secret", "config")) {
      mapOf(root.get(section + "s"))
          .forEach((name, entry) -> {
            if (mapOf(entry).get("file") instanceof String file) {
              paths.add(new HostPath(section, String.valueOf(name), "", file));
            }
          });
    }
    return paths;
  }

  private static Optional<HostPath> readMount(String service, @Nullable Object mount) {
    if (mount instanceof Map<?, ?> fields) {
      String target = String.valueOf(fields.get("target"));
      return Optional.ofNullable(fields.get("source"))
          .map(source -> new HostPath("service", service, target, source.toString()));
    }
    String[] parts = String.valueOf(mount).split(":", -1);
    return parts.length > 1
        ? Optional.of(new HostPath("service", service, parts[1], parts[0]))
        : Optional.empty();
  }

  private static Map<?, ?> mapOf(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? map : Map.of();
  }

  /** The values have many forms, such as {@code db:alias}, {@code service:db} and a map. */
  private Stream<String> dependenciesOf(String service) {
    if (!(services.get(service) instanceof Map<?, ?> settings)) {
      return Stream.empty();
    }
    return DEPENDENCY_KEYS.stream()
        .filter(settings::containsKey)
        .flatMap(key -> Stream.of(String.valueOf(settings.get(key)).split("[^\\w.-]+", -1)))
        .filter(this::has);
  }
}
