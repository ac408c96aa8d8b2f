package dev.drover.executor.signer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The processes of this machine at one moment, and the containers in which they run. */
final class MachineProcesses {
  private static final int MAX_PROCESSES = 100_000;
  private static final int MAX_CGROUP_BYTES = 8 * 1024;

  /** Each engine names the control group of a container after its id. */
  private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");

  private final Path procFolder;

  /** The ids in the control groups of each process. Containers can be nested. */
  private final Map<Long, Set<String>> containers = new TreeMap<>();

  /** The containers in which this daemon itself runs. */
  private final Set<String> enclosing;

  MachineProcesses(Path procFolder) {
    this.procFolder = procFolder;
    enclosing = readContainers("self");
    String[] pids = procFolder.toFile().list((folder, name) -> name.matches("\\d{1,10}"));
    Stream.ofNullable(pids)
        .flatMap(Stream::of)
        .limit(MAX_PROCESSES)
        .forEach(pid -> containers.put(Long.valueOf(pid), readContainers(pid)));
  }

  private Set<String> readContainers(String process) {
    try (InputStream groups = Files.newInputStream(procFolder.resolve(process).resolve("cgroup"))) {
      String text = new String(groups.readNBytes(MAX_CGROUP_BYTES), StandardCharsets.UTF_8);
      return CONTAINER_ID
          .matcher(text)
          .results()
          .map(MatchResult::group)
          .collect(Collectors.toSet());
    } catch (IOException exited) {
      return Set.of();
    }
  }

  Set<Long> all() {
    return containers.keySet();
  }

  /** Returns the ids of all containers that have a process. */
  Set<String> containerIds() {
    return containers.values().stream()
        .flatMap(Set::stream)
        .filter(id -> !enclosing.contains(id))
        .collect(Collectors.toSet());
  }

  /** Returns the processes of some containers. */
  List<Long> inContainers(Collection<String> ids) {
    return all().stream()
        .filter(pid -> !Collections.disjoint(containers.getOrDefault(pid, Set.of()), ids))
        .toList();
  }

  /** Returns the processes of all containers, even of those without a control group. */
  List<Long> inAnyContainer() {
    Set<Long> withId = Set.copyOf(inContainers(containerIds()));
    Optional<Path> ownNamespace = readPidNamespace("self");
    return all().stream()
        .filter(pid ->
            withId.contains(pid)
                || readPidNamespace(pid.toString())
                    .filter(namespace -> !ownNamespace.equals(Optional.of(namespace)))
                    .isPresent())
        .toList();
  }

  private Optional<Path> readPidNamespace(String process) {
    try {
      return Optional.of(Files.readSymbolicLink(procFolder.resolve(process).resolve("ns/pid")));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }
}
