package dev.drover.executor.tools;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the directory that agents know as {@code HA_SBIN_DIR}. It has links to the agents'
 * tools. For the few agents that look there for programs of the system, it also has links to all
 * other programs in {@code /usr/sbin}.
 */
public final class SystemProgramLinks {
  /** Ten times the size of the largest common agents. */
  private static final int MAX_AGENT_BYTES = 1024 * 1024;

  /** Matches a use of the directory for something else than the cluster's tools. */
  private static final Pattern OTHER_USE =
      Pattern.compile("HA_SBIN_DIR\\b(?!\\}?/(?:crm_|attrd_updater|cibadmin|drover_))");

  private final Path systemPrograms;
  private final Path linkFolder;
  private @Nullable FileTime linkedVersion;

  /**
   * Creates an instance for the directory next to that of the agents' tools.
   *
   * @param toolFolder the directory of the agents' tools, which take precedence
   */
  public SystemProgramLinks(Path toolFolder) {
    this(SystemToolLinks.FOLDER, toolFolder);
  }

  SystemProgramLinks(Path systemPrograms, Path toolFolder) {
    this.systemPrograms = systemPrograms;
    this.linkFolder = folderBeside(toolFolder);
  }

  /** Returns the directory with the links, which is next to that of the agents' tools. */
  public static Path folderBeside(Path toolFolder) {
    return toolFolder.resolveSibling("sbin");
  }

  /**
   * Replaces all links by those to the agents' tools.
   *
   * @throws IOException if a link cannot be written
   */
  static void linkTools(Path toolFolder) throws IOException {
    Path linkFolder = folderBeside(toolFolder);
    Files.createDirectories(linkFolder);
    Files.setPosixFilePermissions(linkFolder, PosixFilePermissions.fromString("rwx------"));
    try (DirectoryStream<Path> links = Files.newDirectoryStream(linkFolder)) {
      for (Path link : links) {
        Files.delete(link);
      }
    }
    linkFiles(toolFolder, linkFolder);
  }

  /**
   * Links the programs of the system if an agent needs them, and one was installed or removed since
   * the last call. If that fails, the agent reports which program it misses.
   */
  public synchronized void provideFor(Path agent) {
    try {
      FileTime version = Files.getLastModifiedTime(systemPrograms);
      if (version.equals(linkedVersion) || !usesSystemPrograms(agent)) {
        return;
      }
      linkFiles(systemPrograms, linkFolder);
      linkedVersion = version;
    } catch (IOException | DirectoryIteratorException e) {
      // See above.
    }
  }

  private static boolean usesSystemPrograms(Path agent) throws IOException {
    try (InputStream text = Files.newInputStream(agent)) {
      return OTHER_USE
          .matcher(new String(text.readNBytes(MAX_AGENT_BYTES), StandardCharsets.ISO_8859_1))
          .find();
    }
  }

  /** Links all files of a directory whose names are free. A broken link counts as free. */
  private static void linkFiles(Path folder, Path linkFolder) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        Path link = linkFolder.resolve(file.getFileName().toString());
        if (!Files.exists(link) && !Files.isDirectory(file)) {
          if (Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
            Files.delete(link);
          }
          createLink(link, file);
        }
      }
    }
  }

  private static void createLink(Path link, Path target) throws IOException {
    try {
      Files.createSymbolicLink(link, target);
    } catch (FileAlreadyExistsException e) {
      // Another agent needed it at the same time.
    }
  }
}
