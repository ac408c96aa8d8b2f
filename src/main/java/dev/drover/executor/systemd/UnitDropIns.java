package dev.drover.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Writes drop-ins that change how systemd treats a unit while Drover runs it, see {@code
 * systemd.unit(5)}.
 *
 * <p>systemd does not restart the unit, because this would hide a failure. At shutdown it stops the
 * unit after Drover, which has stopped or moved the unit by then. A reboot removes the drop-ins.
 */
final class UnitDropIns {
  private static final String FILE_NAME = "50-drover.conf";

  private static final String ORDERING_SECTION =
      """
      # Made by Drover, which runs this unit, and removed when it stops it.
      [Unit]
      Before=drover.service
      """;

  private static final String SERVICE_SECTION =
      """
      [Service]
      Restart=no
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
   * Writes the drop-in of a unit. If this fails, the unit runs without it.
   *
   * @return whether systemd must read its units again
   */
  boolean write(String unit) {
    Path file = fileOf(unit);
    if (file == null) {
      return false;
    }
    String text = unit.endsWith(".service") ? ORDERING_SECTION + SERVICE_SECTION : ORDERING_SECTION;
    try {
      if (Files.exists(file) && Files.readString(file).equals(text)) {
        return false;
      }
      Files.createDirectories(file.getParent());
      Files.writeString(file, text);
      return true;
    } catch (IOException unwritable) {
      return false;
    }
  }

  /**
   * Deletes the drop-in of a unit.
   *
   * @return whether systemd must read its units again
   */
  boolean remove(String unit) {
    Path file = fileOf(unit);
    try {
      return file != null && Files.deleteIfExists(file);
    } catch (IOException unwritable) {
      return false;
    }
  }

  private @Nullable Path fileOf(String unit) {
    return folder == null || !Files.isDirectory(folder)
        ? null
        : folder.resolve(unit + ".d").resolve(FILE_NAME);
  }
}
