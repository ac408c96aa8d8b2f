package dev.drover.executor.systemd;

import java.util.List;
import java.util.Optional;

/**
 * Keeps the name of a {@link TimerJob} in a file beside the timer's drop-ins, until a reboot.
 *
 * <p>Release 0.7.0 stopped a timer without its job, and left a directory of drop-ins without this
 * file. A run that is found in that state is <em>spared</em>: it is no copy, and may finish.
 */
final class JobNote {
  /** Has a line with the name, and may have another with the id of the spared run. */
  private static final String FILE_NAME = "drover-job";

  private final UnitDropIns files;
  private final String timer;

  JobNote(UnitDropIns files, String timer) {
    this.files = files;
    this.timer = timer;
  }

  Optional<String> job() {
    return lines().stream().findFirst();
  }

  boolean spares(JobState job) {
    return job.unit()
        .invocation()
        .map(run -> List.of(job.name(), run))
        .filter(lines()::equals)
        .isPresent();
  }

  /** Notes what a monitor has found. */
  void observe(UnitStatus timerStatus, JobState job) {
    if (timerStatus.isRunning()) {
      adopt(job.name());
    } else if (lines().isEmpty()) {
      Optional<String> spared = job.unit().invocation().filter(run -> files.hasDirectory(timer));
      files.writeNote(timer, FILE_NAME, job.name() + "\n" + spared.orElse(""));
    }
  }

  /** Notes a job of which no run is spared. */
  void adopt(String job) {
    files.writeNote(timer, FILE_NAME, job + "\n");
  }

  private List<String> lines() {
    return files.readNote(timer, FILE_NAME).orElse("").lines().toList();
  }
}
