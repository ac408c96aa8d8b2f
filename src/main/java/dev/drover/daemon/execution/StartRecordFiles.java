package dev.drover.daemon.execution;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DataFolderPermissions;
import dev.drover.executor.StartRecord;
import dev.drover.protocol.MessageCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Keeps a file for each started service in a private directory below the data directory. The first
 * line contains the boot id of the machine, the rest is the record.
 *
 * <p>The files are not synced to disk: if the machine crashes, the services have ended, too.
 */
final class StartRecordFiles implements StartRecordStore {
  private static final String FOLDER = "started";
  private static final String DRAFT_SUFFIX = ".new";

  /** The maximum size of a file in bytes; a longer one cannot be a start record. */
  private static final long MAX_BYTES = 4 << 20;

  /** The modification time that marks a stop as begun on a full disk, because it needs no space. */
  private static final FileTime STOP_BEGUN = FileTime.fromMillis(0);

  private static final FileTime STOP_ENDED = FileTime.fromMillis(86_400_000);

  private final Path folder;
  private final String machineBootId;
  private final DaemonLogger daemonLogger;

  /**
   * Creates a store in a node's data directory.
   *
   * @param machineBootId a new id for each boot of the machine
   */
  StartRecordFiles(Path data, String machineBootId, DaemonLogger daemonLogger) {
    this.folder = data.resolve(FOLDER);
    this.machineBootId = machineBootId;
    this.daemonLogger = daemonLogger;
  }

  @Override
  public Collection<StartRecord> read() {
    List<StartRecord> records = new ArrayList<>();
    if (!Files.isDirectory(folder)) {
      return records;
    }
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        read(file, records);
      }
    } catch (IOException e) {
      daemonLogger.warn(folder + " cannot be read: " + e.getMessage());
    }
    return records;
  }

  private void read(Path file, List<StartRecord> records) throws IOException {
    String text = Files.size(file) > MAX_BYTES ? "" : Files.readString(file);
    int end = text.indexOf('\n');
    if (end < 0 || !text.substring(0, end).equals(machineBootId)) {
      Files.delete(file);
      return;
    }
    try {
      StartRecord record =
          MessageCodec.decodeStartRecord(text.substring(end + 1).getBytes(StandardCharsets.UTF_8));
      records.add(
          Files.getLastModifiedTime(file).equals(STOP_BEGUN) ? record.withStopBegun(true) : record);
    } catch (IOException e) {
      // the message of the exception may contain a password
      daemonLogger.warn(
          file + " is damaged: its service will be stopped with its current configuration");
      Files.delete(file);
    }
  }

  @Override
  public void write(StartRecord startRecord) {
    Path file = file(startRecord.resource());
    Path draft = file.resolveSibling(file.getFileName() + DRAFT_SUFFIX);
    try {
      if (!Files.isDirectory(folder)) {
        DataFolderPermissions.ensurePrivate(folder, daemonLogger);
      }
      String record = new String(MessageCodec.encode(startRecord), StandardCharsets.UTF_8);
      Files.writeString(draft, machineBootId + "\n" + record);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      boolean isStopping = startRecord.stopBegun() != null;
      if (markStop(file, isStopping) && isStopping) {
        return;
      }
      daemonLogger.warn(
          "%s cannot be written (%s): after a restart of Drover, `%s` will be stopped with its configuration at that time"
              .formatted(file, e.getMessage(), startRecord.resource()));
    }
  }

  private static boolean markStop(Path file, boolean isBegun) {
    try {
      Files.setLastModifiedTime(file, isBegun ? STOP_BEGUN : STOP_ENDED);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void delete(String resource) {
    try {
      Files.deleteIfExists(file(resource));
    } catch (IOException e) {
      daemonLogger.warn(file(resource) + " cannot be deleted: " + e.getMessage());
    }
  }

  /**
   * Returns the file of a resource. Its name is a hash, because resource names may be longer than
   * file names.
   */
  private Path file(String resource) {
    byte[] name = resource.getBytes(StandardCharsets.UTF_8);
    return folder.resolve(UUID.nameUUIDFromBytes(name).toString());
  }
}
