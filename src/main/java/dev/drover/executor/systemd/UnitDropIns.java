package dev.drover.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes drop-ins that change how systemd treats a unit while Drover runs it, see {@code
 * systemd.unit(5)}.
 *
 * <p>systemd neither restarts nor forgets the unit, because this would hide a failure. At shutdown
 * it stops the unit after Drover, which has stopped or moved the unit by then. A reboot removes the
 * drop-ins.
 */
final class UnitDropIns {
  static final String DROVER_UNIT = "drover.service";

  /** The only start command of a service after {@link #writeEmptyStart}. */
  static final String EMPTY_COMMAND = "/bin/true";

  private static final String FILE_NAME = "50-drover-order.conf";

  /**
   * The file of release 0.4.0. It counts as a permit for a guard that release 0.7.0 has written.
   */
  static final String FORMER_FILE_NAME = "50-drover.conf";

  /** Drop-ins apply in the order of their names, and a tilde follows all letters and digits. */
  private static final String SERVICE_FILE_NAME = "~drover.conf";

  /** Drop-ins apply in the order of their names, and this one must follow {@code override.conf}. */
  static final String EMPTY_START_FILE_NAME = "zzz-drover-stop.conf";

  private static final String EMPTY_START =
      """
      # Made by Drover for a moment, so that systemd runs the stop commands of this unit.
      [Unit]
      StartLimitIntervalSec=0
      AssertPathExists=
      [Service]
      Type=oneshot
      RemainAfterExit=yes
      Restart=no
      ExecCondition=
      ExecStartPre=
      ExecStart=
      ExecStart=-/bin/true
      ExecStartPost=
      """;

  private static final String ORDERING_SECTION =
      """
      # Made by Drover, which runs this unit, and removed when it stops it.
      [Unit]
      Before=drover.service
      """;

  private static final String SERVICE_SETTINGS =
      """
      # Made by Drover, which runs this service, and removed when it has confirmed its stop.
      [Unit]
      CollectMode=inactive
      [Service]
      Restart=no
      RestartForceExitStatus=
      """;

  private final @Nullable Path folder;

  /**
   * Creates an instance for a directory.
   *
   * @param folder {@code /run/systemd/system}; null if units must not be changed
   */
  UnitDropIns(@Nullable Path folder) {
    this.folder = folder;
  }

  /**
   * Writes the drop-ins of a unit. If this fails, the unit runs without them.
   *
   * @return whether systemd must read its units again
   */
  boolean write(String unit) {
    boolean hadOthers = removeEmptyStart(unit) | removeFormer(unit);
    boolean hasNewSettings = writeServiceSettings(unit);
    return writeFile(fileOf(unit, FILE_NAME), ORDERING_SECTION) || hasNewSettings || hadOthers;
  }

  /**
   * Writes the drop-in with which a service stays failed, and is neither restarted nor forgotten.
   *
   * @return whether systemd must read its units again
   */
  boolean writeServiceSettings(String unit) {
    return unit.endsWith(".service")
        && writeFile(fileOf(unit, SERVICE_FILE_NAME), SERVICE_SETTINGS);
  }

  /** Deletes the drop-in of {@link #writeServiceSettings}, and returns whether it existed. */
  boolean removeServiceSettings(String unit) {
    return deleteFile(fileOf(unit, SERVICE_FILE_NAME));
  }

  /**
   * Writes a drop-in with which a service becomes active without running its start commands.
   *
   * @return whether systemd must read its units again
   */
  boolean writeEmptyStart(String unit) {
    return writeFile(fileOf(unit, EMPTY_START_FILE_NAME), EMPTY_START);
  }

  /**
   * Deletes the drop-ins that would get in the way of a stop.
   *
   * @return whether systemd must read its units again
   */
  boolean prepareStop(String unit) {
    boolean hadOthers = removeEmptyStart(unit) | removeFormer(unit);
    return deleteFile(fileOf(unit, FILE_NAME)) || hadOthers;
  }

  /** Deletes the drop-in of {@link #writeEmptyStart}, and returns whether it existed. */
  boolean removeEmptyStart(String unit) {
    return deleteFile(fileOf(unit, EMPTY_START_FILE_NAME));
  }

  /** Deletes the file that could let foreign starts pass a guard. */
  private boolean removeFormer(String unit) {
    return deleteFile(fileOf(unit, FORMER_FILE_NAME));
  }

  /** Checks whether a drop-in shows that Drover runs or guards its unit. */
  static boolean isOfDrover(String path) {
    return Stream.of(FILE_NAME, SERVICE_FILE_NAME, UnitGuards.FILE_NAME)
        .anyMatch(name -> path.endsWith("/" + name));
  }

  /** Checks whether Drover runs a unit here as a resource. */
  boolean isRunByDrover(String unit) {
    return readNote(unit, FILE_NAME).isPresent();
  }

  /** Checks whether a unit has had a drop-in or a note since the boot. */
  boolean hasDirectory(String unit) {
    Path file = fileOf(unit, FILE_NAME);
    return file != null && Files.isDirectory(Objects.requireNonNull(file.getParent()));
  }

  /** Reads a file that Drover keeps beside the drop-ins of a unit. */
  Optional<String> readNote(String unit, String name) {
    try {
      Path file = fileOf(unit, name);
      return file == null ? Optional.empty() : Optional.of(Files.readString(file));
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  void writeNote(String unit, String name, String text) {
    writeFile(fileOf(unit, name), text);
  }

  /** Deletes a note, and returns whether it existed. */
  boolean removeNote(String unit, String name) {
    return deleteFile(fileOf(unit, name));
  }

  /** Returns the directory of all drop-ins. */
  Path requireFolder() throws IOException {
    if (folder == null) {
      throw new IOException("units must not be changed");
    }
    return folder;
  }

  private static boolean writeFile(@Nullable Path file, String text) {
    try {
      if (file == null || (Files.exists(file) && Files.readString(file).equals(text))) {
        return false;
      }
      // With the daemon's umask, systemd would complain at each reload that others cannot read it.
      Path directory = Objects.requireNonNull(file.getParent());
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
      }
      Files.writeString(file, text);
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      return true;
    } catch (IOException unwritable) {
      return false;
    }
  }

  private static boolean deleteFile(@Nullable Path file) {
    try {
      return file != null && Files.deleteIfExists(file);
    } catch (IOException unwritable) {
      return false;
    }
  }

  private @Nullable Path fileOf(String unit, String name) {
    return folder == null || !Files.isDirectory(folder)
        ? null
        : folder.resolve(unit + ".d").resolve(name);
  }
}
