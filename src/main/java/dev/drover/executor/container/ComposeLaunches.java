package dev.drover.executor.container;

import dev.drover.executor.container.ProgramLaunch.Mount;
import dev.drover.format.ComposeFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the commands, variables and mounts of a Compose project's services. */
public final class ComposeLaunches {
  private final ComposeFile file;
  private final @Nullable Path folder;

  /**
   * Creates a reader for a project.
   *
   * @param folder the base of relative paths, which podman-compose leaves as they are; null if it
   *     is unknown
   */
  public ComposeLaunches(ComposeFile file, @Nullable Path folder) {
    this.file = file;
    this.folder = folder;
  }

  /** Returns a launch for each service that starts with some named ones. */
  public List<ProgramLaunch> of(List<String> services) {
    return file.startedWith(services).stream()
        .sorted()
        .map(service -> file.settingsOf(service).map(this::read).orElse(ProgramLaunch.UNKNOWN))
        .toList();
  }

  private ProgramLaunch read(Map<?, ?> service) {
    List<String> words =
        Stream.of("entrypoint", "command")
            .flatMap(key -> itemsOf(service.get(key)))
            .map(String::valueOf)
            .toList();
    List<Mount> mounts =
        new ArrayList<>(itemsOf(service.get("volumes")).map(this::readMount).toList());
    if (service.containsKey("volumes_from") || service.containsKey("extends")) {
      mounts.add(Mount.ANYTHING);
    }
    return new ProgramLaunch(words, readVariables(service.get("environment")), mounts);
  }

  private static Map<String, String> readVariables(@Nullable Object environment) {
    Map<String, String> variables = new HashMap<>();
    if (environment instanceof Map<?, ?> map) {
      map.forEach((name, value) -> variables.put(textOf(name), textOf(value)));
    } else {
      itemsOf(environment)
          .map(item -> textOf(item).split("=", 2))
          .forEach(parts -> variables.put(parts[0], parts.length > 1 ? parts[1] : ""));
    }
    return variables;
  }

  private Mount readMount(Object entry) {
    if (entry instanceof Map<?, ?> fields) {
      boolean isPart =
          fields.get("volume") instanceof Map<?, ?> volume && volume.containsKey("subpath");
      return toMount(isPart ? "" : textOf(fields.get("source")), textOf(fields.get("target")));
    }
    String[] parts = textOf(entry).split(":", -1);
    return parts.length > 1 ? toMount(parts[0], parts[1]) : toMount("", parts[0]);
  }

  private Mount toMount(String source, String target) {
    if (folder != null && source.startsWith(".")) {
      return Mount.ofPath(folder.resolve(source).normalize().toString(), target);
    }
    // Any other setting, such as `external` or `driver_opts`, may put a volume anywhere.
    return file.volume(source)
        .filter(volume -> List.of("name", "labels").containsAll(volume.keySet()))
        .filter(volume -> ProgramLaunch.isLiteralPath(target))
        .map(volume -> new Mount(Mount.Kind.VOLUME, textOf(volume.get("name")), target))
        .orElseGet(() -> Mount.ofPath(source, target));
  }

  private static Stream<?> itemsOf(@Nullable Object value) {
    return value instanceof List<?> list
        ? list.stream().filter(Objects::nonNull)
        : Stream.ofNullable(value);
  }

  private static String textOf(@Nullable Object value) {
    return Objects.toString(value, "");
  }
}
