package dev.drover.executor.local;

import dev.drover.model.PacemakerState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Finds out whether Pacemaker or Corosync runs on this machine, or could be started.
 *
 * <p>Each scan lists all processes, but reads the names of old ones only now and then. An old
 * process can become a daemon by {@code exec}, but Pacemaker manages nothing before it has started
 * its executor and its fencer, which are new processes.
 */
public final class PacemakerDetector {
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

  private static final int MAX_NAME_BYTES = 16;

  private static final List<String> UNITS =
      List.of("corosync.service", "pacemaker.service", "pacemaker_remote.service");

  /** Pacemaker needs several seconds from its start to its first decision. */
  private static final long INTERVAL_SECONDS = 1;

  /** The number of scans that read a new process, which gets its name only with its program. */
  private static final int SCANS_OF_NEW_PROCESS = 10;

  /** An old process is read once in this number of scans. */
  private static final int SCANS_PER_READ = 30;

  private final Path procFolder;
  private final List<Path> unitFolders;

  /** For each process id, the number of scans since it was new or a daemon. */
  private Map<String, Integer> ages = Map.of();

  /**
   * Creates a detector, which one thread at a time may use.
   *
   * @param procFolder the directory in which Linux describes processes
   * @param unitFolders the directories of systemd's units, in their order of precedence
   */
  public PacemakerDetector(Path procFolder, List<Path> unitFolders) {
    this.procFolder = procFolder;
    this.unitFolders = unitFolders;
  }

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
    List<String> pids = listProcessIds();
    Map<String, Integer> formerAges = ages;
    ages = new HashMap<>();
    for (String pid : pids) {
      int age = formerAges.getOrDefault(pid, 0);
      boolean isDue = age < SCANS_OF_NEW_PROCESS || age % SCANS_PER_READ == 0;
      ages.put(pid, isDue && isDaemon(procFolder.resolve(pid)) ? 0 : age + 1);
    }
    if (ages.containsValue(0)) {
      return PacemakerState.RUNNING;
    }
    return UNITS.stream().anyMatch(this::canBeStarted)
        ? PacemakerState.UNMASKED
        : PacemakerState.STOPPED;
  }

  private List<String> listProcessIds() {
    String[] pids = procFolder.toFile().list((folder, name) -> Character.isDigit(name.charAt(0)));
    return pids == null ? List.of() : List.of(pids);
  }

  /**
   * Ignores zombies, and processes in containers, which have an id in each namespace. Also ignores
   * those of other users than root: any user can name a process, and so could suspend failover.
   */
  private boolean isDaemon(Path process) {
    try (InputStream name = Files.newInputStream(process.resolve("comm"))) {
      return DAEMONS.contains(
              new String(name.readNBytes(MAX_NAME_BYTES), StandardCharsets.ISO_8859_1).strip())
          && !isVersionQuery(process.resolve("cmdline"))
          && Files.readAllLines(process.resolve("status"), StandardCharsets.ISO_8859_1).stream()
              .noneMatch(
                  line -> line.matches("State:\\s+Z.*|NSpid:(\\s+\\d+){2,}|Uid:\\s+[1-9].*"));
    } catch (IOException exited) {
      return false;
    }
  }

  /** Agents run {@code pacemakerd -$} in each call. A process that exits has no arguments. */
  private static boolean isVersionQuery(Path commandLine) throws IOException {
    return Files.exists(commandLine)
        && Files.readString(commandLine, StandardCharsets.ISO_8859_1)
            .matches("(?s)|.*\0(-\\$|--version)\0");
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
