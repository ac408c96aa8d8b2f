package dev.drover.executor.local;

import dev.drover.model.PacemakerState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Finds out whether Pacemaker or Corosync runs on this machine, or could be started.
 *
 * @param procFolder the directory in which Linux describes processes
 * @param unitFolders the directories of systemd's units, in their order of precedence
 */
public record PacemakerDetector(Path procFolder, List<Path> unitFolders) {
  /**
   * The kernel keeps 15 characters of a name. The executor and the fencer outlive a killed
   * pacemakerd.
   */
  private static final Set<String> DAEMONS =
      Set.of(
          "corosync",
          "pacemakerd",
          "pacemaker-remot",
          "pacemaker_remot",
          "pacemaker-execd",
          "pacemaker-fence",
          "lrmd",
          "stonithd");

  private static final List<String> UNITS =
      List.of("corosync.service", "pacemaker.service", "pacemaker_remote.service");

  /** Pacemaker needs several seconds from its start to its first decision. */
  private static final long INTERVAL_SECONDS = 1;

  /** Passes the state to a listener at once, and after each change until the result is closed. */
  public AutoCloseable watch(ScheduledExecutorService thread, Consumer<PacemakerState> listener) {
    AtomicReference<PacemakerState> last = new AtomicReference<>();
    Runnable check =
        () -> {
          PacemakerState state = detect();
          if (last.getAndSet(state) != state) {
            listener.accept(state);
          }
        };
    check.run();
    var unused =
        thread.scheduleWithFixedDelay(check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    return thread::shutdownNow;
  }

  /** Returns the present state. */
  PacemakerState detect() {
    String[] pids = procFolder.toFile().list((folder, name) -> Character.isDigit(name.charAt(0)));
    if (pids != null && Stream.of(pids).map(procFolder::resolve).anyMatch(this::isDaemon)) {
      return PacemakerState.RUNNING;
    }
    return UNITS.stream().anyMatch(this::canBeStarted)
        ? PacemakerState.UNMASKED
        : PacemakerState.STOPPED;
  }

  /**
   * Ignores zombies, and processes in containers, which have an id in each namespace. Also ignores
   * those of other users than root: any user can name a process, and so could suspend failover.
   */
  private boolean isDaemon(Path process) {
    try {
      return DAEMONS.contains(
              Files.readString(process.resolve("comm"), StandardCharsets.ISO_8859_1).strip())
          && Files.readAllLines(process.resolve("status"), StandardCharsets.ISO_8859_1).stream()
              .noneMatch(
                  line -> line.matches("State:\\s+Z.*|NSpid:(\\s+\\d+){2,}|Uid:\\s+[1-9].*"));
    } catch (IOException exited) {
      return false;
    }
  }

  /** A mask is a link to /dev/null or an empty file. One below /run ends with the next boot. */
  private boolean canBeStarted(String unit) {
    return unitFolders.stream()
        .filter(folder -> !folder.startsWith("/run"))
        .map(folder -> folder.resolve(unit))
        .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
        .findFirst()
        .filter(file -> file.toFile().length() > 0)
        .isPresent();
  }
}
