package dev.drover.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Lets starts pass the {@link UnitGuards}. A reboot removes all permits.
 *
 * <p>A <em>one-time</em> permit passes any guard, and exists only during a start by this process.
 * It is a link to the calling thread's directory in {@code /proc}, so it becomes invalid at once if
 * the process is killed.
 *
 * <p>A <em>standing</em> permit passes only the default guard, and outlasts the daemon. It exists
 * while this node holds the claim, so it must be revoked before any result that ends the claim.
 *
 * <p>Each permit of a timer also passes the guard of its {@link TimerJob}.
 *
 * <p>The leader may also <em>lend</em> a standing permit for a stopped unit that it does not
 * manage. Only a recurring monitor leaves that in place, because a probe precedes the next start.
 */
final class StartPermits {
  private static final Path OWN_THREAD = Path.of("/proc/thread-self");
  private static final String FILE_NAME = "drover-permit";
  private static final String STANDING_FILE_NAME = "drover-claim";
  private static final String LENT = "unmanaged\n";

  private final @Nullable Path folder;
  private final UnitDropIns files;

  /**
   * Creates an instance for a directory.
   *
   * @param folder {@code /run/systemd/system}; null if units must not be changed
   */
  StartPermits(@Nullable Path folder) {
    this.folder = folder;
    this.files = new UnitDropIns(folder);
  }

  /** Returns the permit of a unit. systemd ignores it, because it is no {@code .conf} file. */
  static Path fileOf(Path folder, String unit) {
    return folder.resolve(unit + ".d").resolve(FILE_NAME);
  }

  static Path standingFileOf(Path folder, String unit) {
    return fileOf(folder, unit).resolveSibling(STANDING_FILE_NAME);
  }

  static boolean isPermit(String path) {
    return path.endsWith("/" + FILE_NAME);
  }

  /** Creates a permit. If that fails, a guard refuses the start, which reports the failure. */
  void grant(String unit) {
    if (folder == null || !Files.isDirectory(folder)) {
      return;
    }
    Path permit = fileOf(folder, unit);
    try {
      Files.createDirectories(permit.getParent());
      Files.deleteIfExists(permit);
      Files.createSymbolicLink(permit, OWN_THREAD.toRealPath());
    } catch (IOException unwritable) {
      // A unit without a guard needs no permit.
    }
  }

  void revoke(String unit) {
    try {
      if (folder != null) {
        Files.deleteIfExists(fileOf(folder, unit));
      }
    } catch (IOException unwritable) {
      // Then no permit was created either.
    }
  }

  void grantStanding(String unit) {
    files.writeNote(unit, STANDING_FILE_NAME, "");
  }

  void lendStanding(String unit) {
    files.writeNote(unit, STANDING_FILE_NAME, LENT);
  }

  boolean hasStanding(String unit) {
    return files.readNote(unit, STANDING_FILE_NAME).isPresent();
  }

  boolean isStandingLent(String unit) {
    return files.readNote(unit, STANDING_FILE_NAME).filter(LENT::equals).isPresent();
  }

  /** Removes a standing permit, and returns whether it existed. */
  boolean revokeStanding(String unit) {
    return files.removeNote(unit, STANDING_FILE_NAME);
  }
}
