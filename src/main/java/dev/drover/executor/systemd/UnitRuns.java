package dev.drover.executor.systemd;

import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link UnitRun} of each service in a file beside its drop-ins. It survives a restart of
 * the daemon, and a reboot removes it.
 */
final class UnitRuns {
  /** systemd ignores a file whose name does not end in {@code .conf}. */
  private static final String FILE_NAME = "drover-run";

  private static final String FILE_NAME_FOR_JOB_CLIENTS = "drover-clients";

  private final UnitDropIns files;
  private final String fileName;

  UnitRuns(UnitDropIns files) {
    this(files, FILE_NAME);
  }

  private UnitRuns(UnitDropIns files, String fileName) {
    this.files = files;
    this.fileName = fileName;
  }

  /** Returns the runs of {@link JobContainers}, whose end says nothing about stop commands. */
  static UnitRuns ofJobClients(UnitDropIns files) {
    return new UnitRuns(files, FILE_NAME_FOR_JOB_CLIENTS);
  }

  /** Records the present state of a service, and returns its run. */
  UnitRun observe(String unit, ServiceState service) {
    UnitRun known = read(unit);
    UnitRun run = UnitRun.advance(known, service);
    if (service.isService() && (known != null || !service.status().isInactive())) {
      write(unit, run);
    }
    return run;
  }

  /**
   * Records the state after a start job that has run the commands, which may have ended already.
   */
  void observeStart(String unit, ServiceState service) {
    if (observe(unit, service).isStopped()
        && service.isService()
        && service.status().isInactive()) {
      write(unit, UnitRun.begin(service, true));
    }
  }

  /** Checks whether {@link #observe} would learn nothing from a unit that runs. */
  boolean isRecordedAsStarted(String unit) {
    UnitRun known = read(unit);
    return !unit.endsWith(".service") || (known != null && known.phase() == UnitRun.Phase.STARTED);
  }

  /** Records that the next start is a first one, because a probe has found the service stopped. */
  void prepareStart(String unit) {
    if (unit.endsWith(".service") && read(unit) == null) {
      write(unit, UnitRun.NONE);
    }
  }

  void confirmStop(String unit, ServiceState service) {
    if (read(unit) != null) {
      write(unit, UnitRun.stopped(service));
    }
  }

  private @Nullable UnitRun read(String unit) {
    return files.readNote(unit, fileName).flatMap(UnitRun::parse).orElse(null);
  }

  private void write(String unit, UnitRun run) {
    files.writeNote(unit, fileName, run.format());
  }
}
