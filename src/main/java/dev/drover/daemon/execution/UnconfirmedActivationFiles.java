package dev.drover.daemon.execution;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeContext;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperationAssignment;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps a file for each operation in a private directory. The files are in memory, because a full
 * disk is one reason why a result is not recorded. Without its file, an operation counts as
 * interrupted. The files contain parameters, and so passwords, which must not be shown.
 */
public final class UnconfirmedActivationFiles implements UnconfirmedActivations {
  private static final Set<PosixFilePermission> FOLDER_MODE =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> FILE_MODE =
      PosixFilePermissions.fromString("rw-------");

  private final Path folder;
  private final DaemonLogger logger;
  private final Map<String, OperationAssignment> activations = new TreeMap<>();

  /** Reads the files of a node, below a directory that survives the daemon. */
  public UnconfirmedActivationFiles(Path runtimeFolder, NodeContext context) {
    this(
        runtimeFolder.resolve(folderName(context.site(), context.machine().kernelBootId())),
        context.logger());
  }

  UnconfirmedActivationFiles(Path folder, DaemonLogger logger) {
    this.folder = folder;
    this.logger = logger;
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      try {
        requirePrivateFolder();
        listFiles().forEach(this::takeOver);
      } catch (IOException e) {
        logger.warn(
            "`%s` cannot be used (%s): operations that lose their daemon count as interrupted"
                .formatted(folder, e.getMessage()));
      }
    }
  }

  /** A cluster that is set up anew may have the same name, but has another authority. */
  static String folderName(SiteConfiguration site, String bootId) {
    String dataFolder = site.dataFolder().toAbsolutePath().normalize().toString();
    return "activations-"
        + hash(
            String.join("\n", bootId, dataFolder, site.node(), site.cluster(), authorityOf(site)));
  }

  private static String authorityOf(SiteConfiguration site) {
    try {
      return Files.readString(site.tls().authority(), StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      // The transport reports that.
      return "";
    }
  }

  /** Fails unless only the user of this daemon can access the directory, and can change it. */
  private void requirePrivateFolder() throws IOException {
    PosixFileAttributes found =
        Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!found.isDirectory() || !found.permissions().equals(FOLDER_MODE)) {
      throw new IOException("expected a directory with the permissions `rwx------`; remove it");
    }
    // Java knows the user of a process only by name, and not every user has one.
    Path ownFile = folder.resolve("owner");
    Files.deleteIfExists(ownFile);
    UserPrincipal user = Files.getOwner(Files.createFile(ownFile));
    Files.delete(ownFile);
    if (!found.owner().equals(user)) {
      throw new IOException(
          "it belongs to `%s`, expected `%s`; remove it".formatted(found.owner(), user));
    }
  }

  private List<Path> listFiles() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  /** Replaces a file. One that cannot be deleted may have been left when it became outdated. */
  private void takeOver(Path file) {
    try {
      OperationAssignment activation =
          MessageCodec.fromJson(Files.readAllBytes(file), OperationAssignment.class);
      if (delete(file)) {
        keep(activation);
      }
    } catch (IOException e) {
      // The message of the exception may contain a password.
      logger.warn("`%s` is damaged: its operation counts as interrupted".formatted(file));
      delete(file);
    }
  }

  @Override
  public List<OperationAssignment> all() {
    return List.copyOf(activations.values());
  }

  @Override
  public void keep(OperationAssignment activation) {
    String resource = resourceOf(activation);
    if (activation.equals(activations.put(resource, activation))) {
      return;
    }
    try {
      Files.createDirectories(folder.resolveSibling("."));
      Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(FOLDER_MODE));
      requirePrivateFolder();
      Path file = fileOf(resource);
      Files.deleteIfExists(file);
      Files.createFile(file, PosixFilePermissions.asFileAttribute(FILE_MODE));
      Files.write(file, MessageCodec.toJson(activation));
    } catch (IOException e) {
      logger.debug("`%s` cannot be written: %s".formatted(fileOf(resource), e.getMessage()));
    }
  }

  @Override
  public void forget(String resource) {
    if (activations.remove(resource) != null) {
      delete(fileOf(resource));
    }
  }

  @Override
  public void confirm(OperationAssignment ended) {
    if (ended.equals(activations.get(resourceOf(ended)))) {
      forget(resourceOf(ended));
    }
  }

  /** Returns whether the file is gone. */
  private boolean delete(Path file) {
    try {
      if (Files.exists(file)) {
        Files.delete(file);
      }
      return true;
    } catch (IOException e) {
      logger.warn("`%s` cannot be deleted: %s".formatted(file, e.getMessage()));
      return false;
    }
  }

  /** Names of resources may be longer than those of files. */
  private Path fileOf(String resource) {
    return folder.resolve(hash(resource));
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static String resourceOf(OperationAssignment assignment) {
    return assignment.operation().entry().resource();
  }
}
