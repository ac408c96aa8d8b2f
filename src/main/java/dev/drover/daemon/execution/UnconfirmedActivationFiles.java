package dev.drover.daemon.execution;

import dev.drover.controller.protocol.MessageCodec;
import dev.drover.controller.protocol.OperationAssignment;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DataFolderPermissions;
import dev.drover.daemon.core.NodeContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps a file for each operation in a private directory. The files are in memory, because a full
 * disk is one reason why a result is not recorded. Without its file, an operation counts as
 * interrupted.
 */
public final class UnconfirmedActivationFiles implements UnconfirmedActivations {
  private final Path folder;
  private final DaemonLogger logger;
  private final Map<String, OperationAssignment> activations = new TreeMap<>();

  /** Reads the files of a node, below a directory that survives the daemon. */
  public UnconfirmedActivationFiles(Path runtimeFolder, NodeContext context) {
    Path dataFolder = context.site().dataFolder().toAbsolutePath().normalize();
    this.folder =
        runtimeFolder.resolve(
            "activations-" + hash(context.machine().kernelBootId() + " " + dataFolder));
    this.logger = context.logger();
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        files.forEach(this::read);
      } catch (IOException e) {
        logger.warn("`%s` cannot be read: %s".formatted(folder, e.getMessage()));
      }
    }
  }

  private void read(Path file) {
    try {
      OperationAssignment activation =
          MessageCodec.fromJson(Files.readAllBytes(file), OperationAssignment.class);
      activations.put(resourceOf(activation), activation);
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
      if (!Files.isDirectory(folder)) {
        Files.createDirectories(folder.resolveSibling("."));
        DataFolderPermissions.ensurePrivate(folder, logger);
      }
      Files.write(fileOf(resource), MessageCodec.toJson(activation));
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

  private void delete(Path file) {
    try {
      if (Files.exists(file)) {
        Files.delete(file);
      }
    } catch (IOException e) {
      logger.warn("`%s` cannot be deleted: %s".formatted(file, e.getMessage()));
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
