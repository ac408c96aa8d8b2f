package dev.drover.executor;

import dev.drover.model.AgentId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds out which agents are installed on this machine, without running them. */
public final class InstalledAgents {
  /** The directories in which systemd looks for units, including generated ones. */
  public static final List<Path> SYSTEMD_UNIT_FOLDERS =
      Stream.of(
              "/etc/systemd/system",
              "/run/systemd/system",
              "/run/systemd/generator.early",
              "/run/systemd/generator",
              "/run/systemd/generator.late",
              "/usr/local/lib/systemd/system",
              "/usr/lib/systemd/system",
              "/lib/systemd/system")
          .map(Path::of)
          .toList();

  /** The standards whose agents have names of their own. */
  private static final List<String> LISTED_STANDARDS = List.of("lsb", "ocf", "stonith", "systemd");

  private static final List<String> CONTAINER_ENGINES = List.of("docker", "podman");

  private final Path ocfAgentFolder;
  private final Path initScriptFolder;
  private final List<Path> fenceAgentFolders;
  private final List<Path> unitFolders;
  private final List<Path> engineFolders;

  /**
   * Creates a view of the agents in some directories.
   *
   * @param ocfRoot the directory that contains {@code resource.d}
   * @param initScriptFolder the directory of init scripts
   * @param fenceAgentFolders the directories of fence agents
   * @param unitFolders the directories of systemd units
   * @param engineFolders the directories of container engines
   */
  public InstalledAgents(
      Path ocfRoot,
      Path initScriptFolder,
      List<Path> fenceAgentFolders,
      List<Path> unitFolders,
      List<Path> engineFolders) {
    this.ocfAgentFolder = ocfRoot.resolve("resource.d");
    this.initScriptFolder = initScriptFolder;
    this.fenceAgentFolders = List.copyOf(fenceAgentFolders);
    this.unitFolders = List.copyOf(unitFolders);
    this.engineFolders = List.copyOf(engineFolders);
  }

  /** Checks whether an agent is installed. Returns true if its standard is unknown. */
  public boolean isInstalled(AgentId agent) {
    String type = agent.type();
    return switch (agent.standard()) {
      case "ocf" ->
          agent.provider() != null && hasFile(ocfAgentFolder, agent.provider() + "/" + type);
      case "lsb" -> hasFile(initScriptFolder, type);
      case "systemd" -> hasUnitFile(type);
      case "service" -> hasFile(initScriptFolder, type) || hasUnitFile(type);
      case "stonith" -> fenceAgentFolders.stream().anyMatch(folder -> hasFile(folder, type));
      case "compose" ->
          engineFolders.stream()
              .anyMatch(
                  folder -> CONTAINER_ENGINES.stream().anyMatch(engine -> hasFile(folder, engine)));
      default -> true;
    };
  }

  private boolean hasUnitFile(String type) {
    String unit = UnitName.complete(type);
    // The file of the unit getty@tty1.service is getty@.service.
    String template = unit.replaceFirst("@.*(\\.[a-z]+)$", "@$1");
    return unitFolders.stream()
        .anyMatch(folder -> hasFile(folder, unit) || hasFile(folder, template));
  }

  private static boolean hasFile(Path folder, String name) {
    return !name.contains("..") && Files.isRegularFile(folder.resolve(name));
  }

  /** Returns the names of all installed agents, as they are configured. */
  public Set<String> findAll() {
    Set<String> names = new TreeSet<>();
    LISTED_STANDARDS.forEach(standard -> names.addAll(findAgents(standard)));
    return names;
  }

  /** Returns the names of all installed agents of a standard, as they are configured. */
  public Set<String> findAgents(String standard) {
    Set<String> names = new TreeSet<>();
    String prefix = standard + ":";
    switch (standard) {
      case "ocf" ->
          fileNames(List.of(ocfAgentFolder))
              .forEach(provider ->
                  fileNames(List.of(ocfAgentFolder.resolve(provider)))
                      .forEach(type -> names.add(prefix + provider + ":" + type)));
      case "lsb" -> fileNames(List.of(initScriptFolder)).forEach(type -> names.add(prefix + type));
      case "stonith" ->
          fileNames(fenceAgentFolders).stream()
              .filter(type -> type.startsWith("fence_"))
              .forEach(type -> names.add(prefix + type));
      case "systemd", "service" ->
          fileNames(unitFolders).stream()
              .filter(type -> type.endsWith(".service"))
              .forEach(type -> names.add(prefix + type.substring(0, type.lastIndexOf('.'))));
      default -> {
        // Compose projects cannot be listed.
      }
    }
    return names;
  }

  private static Collection<String> fileNames(List<Path> folders) {
    Set<String> names = new TreeSet<>();
    for (Path folder : folders) {
      if (Files.isDirectory(folder)) {
        try (Stream<Path> paths = Files.list(folder)) {
          paths
              .map(file -> file.getFileName().toString())
              .filter(name -> !name.startsWith("."))
              .forEach(names::add);
        } catch (IOException | UncheckedIOException e) {
          // Agents in an unreadable directory are not suggested.
        }
      }
    }
    return names;
  }
}
