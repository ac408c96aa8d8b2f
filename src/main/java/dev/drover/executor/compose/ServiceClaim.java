package dev.drover.executor.compose;

import dev.drover.executor.container.Container;
import dev.drover.model.status.InstanceName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records in a file which services of a project a resource runs on this machine.
 *
 * <p>A start also starts the dependencies of the configured {@code services}, so a stop must remove
 * the whole project. The exception is a project that several resources share: while another one has
 * a claim, a stop removes only its own services. Without a readable claim the whole project stops,
 * so an I/O error never leaves a container running.
 */
public final class ServiceClaim {
  private final List<String> services;
  private final Path projectFolder;
  private final Path file;

  /**
   * Creates the claim of a resource, without recording it.
   *
   * @param stateFolder a directory that a reboot empties
   */
  ServiceClaim(Path stateFolder, ComposeProject project, String resource) {
    services = project.services();
    projectFolder = folderOf(stateFolder, project.runtime(), project.name());
    file =
        projectFolder.resolve(
            URLEncoder.encode(InstanceName.primitiveOf(resource), StandardCharsets.UTF_8));
  }

  private static Path folderOf(Path stateFolder, String runtime, String project) {
    return stateFolder.resolve("compose-" + runtime + "-" + project);
  }

  /** Checks whether a resource on this machine runs the service of a container as a project. */
  public static boolean covers(Path stateFolder, Container container) {
    return Stream.of("docker", "podman")
        .flatMap(runtime -> list(folderOf(stateFolder, runtime, container.project())).stream())
        .map(ServiceClaim::read)
        .anyMatch(claimed -> claimed.isEmpty() || claimed.contains(container.service()));
  }

  /** Records the claim. It names no service if the resource runs all. */
  void record() {
    try {
      if (Files.notExists(file) || (!services.isEmpty() && read(file).isEmpty())) {
        Files.createDirectories(projectFolder);
        Files.write(file, services);
      }
    } catch (IOException e) {
      // The next monitor tries again.
    }
  }

  void release() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // A claim without containers has no effect.
    }
  }

  /** Checks whether another resource runs other services of the project. */
  boolean isProjectShared(List<ComposeContainer> containers) {
    List<String> others = servicesOfOtherResources();
    return !services.isEmpty()
        && containers.stream().anyMatch(container -> others.contains(container.service()));
  }

  /**
   * Releases the claim, and returns the services to stop; empty for the whole project. The release
   * comes first, so that one of two concurrent stops removes the whole project.
   */
  List<String> releaseForStop(List<ComposeContainer> containers) {
    // The parameter may have changed since the start.
    List<String> own = Stream.concat(services.stream(), read(file).stream()).distinct().toList();
    release();
    return isProjectShared(containers) ? own : List.of();
  }

  private List<String> servicesOfOtherResources() {
    return list(projectFolder).stream()
        .filter(claim -> !claim.equals(file))
        .flatMap(claim -> read(claim).stream())
        .toList();
  }

  private static List<Path> list(Path folder) {
    try (Stream<Path> claims = Files.list(folder)) {
      return claims.toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  private static List<String> read(Path claim) {
    try {
      return Files.readAllLines(claim);
    } catch (IOException e) {
      return List.of();
    }
  }
}
