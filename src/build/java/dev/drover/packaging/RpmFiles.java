package dev.drover.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Instant;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.packager.rpm.FileFlags;
import org.eclipse.packager.rpm.build.BuilderContext;
import org.eclipse.packager.rpm.build.SimpleFileInformationCustomizer;

/**
 * Adds a staged tree to an RPM, and marks settings, documents and licences by their directories.
 */
final class RpmFiles {
  /** The package owns these directories and those below them. Other packages own the rest. */
  private static final Pattern OWNED_DIRECTORY =
      Pattern.compile(".*/(drover|zsh|libpod-\\.scope\\.d)(/.*)?");

  private final Path root;
  private final Instant time;

  RpmFiles(Path root, Instant time) {
    this.root = root;
    this.time = time;
  }

  void addTo(BuilderContext rpm) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted().toList()) {
        add(rpm, file);
      }
    }
  }

  private void add(BuilderContext rpm, Path file) throws IOException {
    String name = "/" + root.relativize(file);
    if (Files.isSymbolicLink(file)) {
      rpm.addSymbolicLink(
          name, Files.readSymbolicLink(file).toString(), attributes(0777, Set.of()));
    } else if (Files.isRegularFile(file)) {
      boolean isProgram =
          Files.getPosixFilePermissions(file).contains(PosixFilePermission.OWNER_EXECUTE);
      rpm.addFile(name, file, attributes(isProgram ? 0755 : 0644, flagsOf(name)));
    } else if (OWNED_DIRECTORY.matcher(name).matches()) {
      rpm.addDirectory(name, attributes(0755, Set.of()));
    }
  }

  private static Set<FileFlags> flagsOf(String name) {
    if (name.startsWith("/etc/")) {
      return Set.of(FileFlags.CONFIGURATION, FileFlags.NOREPLACE);
    }
    if (name.startsWith("/usr/share/doc/") || name.startsWith("/usr/share/man/")) {
      return Set.of(FileFlags.DOC);
    }
    return name.startsWith("/usr/share/licenses/") ? Set.of(FileFlags.LICENSE) : Set.of();
  }

  private SimpleFileInformationCustomizer attributes(int mode, Set<FileFlags> flags) {
    return information -> {
      information.setMode((short) mode);
      information.getFileFlags().addAll(flags);
      information.setTimestamp(time);
    };
  }
}
