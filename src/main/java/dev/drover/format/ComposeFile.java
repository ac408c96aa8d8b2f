package dev.drover.format;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  private final Map<?, ?> services;
  private final Map<?, ?> volumes;

  private ComposeFile(Map<?, ?> services, @Nullable Object volumes) {
    this.services = services;
    this.volumes = volumes instanceof Map<?, ?> map ? map : Map.of();
  }

  /** Reads a file; empty if it is none. The cause is dropped, because it may quote a secret. */
  public static Optional<ComposeFile> parse(String text) {
    try {
      Object root = new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
      return root instanceof Map<?, ?> file && file.get("services") instanceof Map<?, ?> services
          ? Optional.of(new ComposeFile(services, file.get("volumes")))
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
    if (!(services.get(service) instanceof Map<?, ?> settings)) {
      return true;
    }
    return (settings.get("restart") instanceof String policy && !List.of("", "no").contains(policy))
        || (settings.get("deploy") instanceof Map<?, ?> deploy
            && deploy.containsKey("restart_policy"));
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
