package dev.drover.executor.signer;

import dev.drover.executor.container.ProgramLaunch;
import dev.drover.executor.container.ProgramLaunch.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the paths of a program that may run in a container into those of the machine. */
final class LaunchView {
  private static final Pattern IN_VOLUME = Pattern.compile("(.*/volumes/([^/]+)/_data)(?:/.*)?");

  /** Where a path leads. */
  sealed interface Place {}

  record OnMachine(Path path) implements Place {}

  /** A place that is certainly not the data directory, described for a message. */
  record Apart(String description) implements Place {}

  record Unknown() implements Place {}

  private final ProgramLaunch launch;
  private final Path dataDirectory;

  /** Creates the view of a launch, for a data directory without links in its path. */
  LaunchView(ProgramLaunch launch, Path dataDirectory) {
    this.launch = launch;
    this.dataDirectory = dataDirectory;
  }

  /** Returns where an absolute path of the program leads. */
  Place locate(Path path) {
    List<Mount> mounts = launch.mounts();
    if (mounts == null) {
      // A wrapper may pass the path on to a container.
      Path parent = path.getParent();
      return parent != null && Files.exists(parent) ? new OnMachine(path) : new Unknown();
    }
    Path wanted = path.normalize();
    if (mounts.contains(Mount.ANYTHING) || hasMountBelow(wanted, mounts)) {
      return new Unknown();
    }
    // The image may have a link from a path without a mount into one with a mount.
    return mounts.stream()
        .filter(mount -> wanted.startsWith(targetOf(mount)))
        .max(Comparator.comparing(mount -> targetOf(mount).getNameCount()))
        .map(mount -> resolve(sourceOf(mount), targetOf(mount).relativize(wanted)))
        .orElseGet(Unknown::new);
  }

  /** The database itself may be mounted there. A single file, such as a key, is none. */
  private static boolean hasMountBelow(Path folder, List<Mount> mounts) {
    return mounts.stream()
        .filter(mount -> targetOf(mount).startsWith(folder) && !targetOf(mount).equals(folder))
        .anyMatch(mount ->
            mount.kind() != Mount.Kind.PATH || !Files.isRegularFile(Path.of(mount.source())));
  }

  private static Path targetOf(Mount mount) {
    return Path.of(mount.target()).normalize();
  }

  private static Place resolve(Place source, Path rest) {
    return source instanceof OnMachine base ? new OnMachine(base.path().resolve(rest)) : source;
  }

  private Place sourceOf(Mount mount) {
    return switch (mount.kind()) {
      case PATH -> new OnMachine(Path.of(mount.source()));
      case VOLUME -> locateVolume(mount.source());
      case UNKNOWN -> new Unknown();
    };
  }

  private Place locateVolume(String name) {
    Matcher own = IN_VOLUME.matcher(dataDirectory.toString());
    if (!own.matches()) {
      return new Apart(name.isEmpty() ? "a volume" : "the volume `%s`".formatted(name));
    }
    if (name.isEmpty()) {
      return new Unknown();
    }
    return name.equals(own.group(2))
        ? new OnMachine(Path.of(own.group(1)))
        : new Apart("the volume `%s`".formatted(name));
  }

  /** Whether the program may see the data directory, or a part of it, under any path. */
  boolean mayReachDataDirectory() {
    List<Mount> mounts = launch.mounts();
    return mounts == null || mounts.stream().map(this::sourceOf).anyMatch(this::mayOverlap);
  }

  private boolean mayOverlap(Place source) {
    if (source instanceof OnMachine mounted) {
      return toRealPath(mounted.path())
          .filter(path -> contains(path, dataDirectory) || contains(dataDirectory, path))
          .isPresent();
    }
    return source instanceof Unknown;
  }

  private static boolean contains(Path outer, Path inner) {
    return Stream.iterate(inner, path -> path != null, Path::getParent)
        .anyMatch(path -> FileIdentity.areSame(path, outer));
  }

  /** Returns a path without links; empty if it does not exist. */
  static Optional<Path> toRealPath(Path path) {
    try {
      return Optional.of(path.toRealPath());
    } catch (IOException missing) {
      return Optional.empty();
    }
  }
}
