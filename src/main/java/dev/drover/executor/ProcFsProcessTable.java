package dev.drover.executor;

import dev.drover.executor.ProcessWatch.OpenProcess;
import dev.drover.executor.ProcessWatch.ProcessId;
import dev.drover.executor.ProcessWatch.ProcessTable;
import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the processes of resources in {@code /proc}, see proc(5). Without this directory, it finds
 * none. Some processes overwrite their environment to change the name in {@code ps}. They are found
 * by their systemd unit only.
 */
public final class ProcFsProcessTable implements ProcessTable {
  /** The directory in which Linux describes processes. */
  public static final Path PROC_FOLDER = Path.of("/proc");

  private static final int MAX_PROCESSES = 100_000;
  private static final int MAX_STAT_BYTES = 1024;
  private static final int MAX_CGROUP_BYTES = 8 * 1024;
  private static final int MAX_ENVIRONMENT_BYTES = 256 * 1024;

  /** Limits the search for the program that started a process. */
  private static final int MAX_ANCESTORS = 100;

  private static final Comparator<ProcessId> OLDEST_FIRST =
      Comparator.comparingLong(ProcessId::started).thenComparingLong(ProcessId::pid);

  private final Path procFolder;
  private final long ownPid;

  /**
   * Creates a table of the processes that a directory describes.
   *
   * @param procFolder {@link #PROC_FOLDER} except in tests
   * @param ownPid the ID of this process
   */
  public ProcFsProcessTable(Path procFolder, long ownPid) {
    this.procFolder = procFolder;
    this.ownPid = ownPid;
  }

  @Override
  public Map<ResourceProcessTag, List<ProcessId>> find(Set<ResourceProcessTag> processTags) {
    Map<ResourceProcessTag, List<ProcessId>> found = new HashMap<>();
    String[] pids = procFolder.toFile().list((directory, name) -> isNumber(name));
    if (pids == null) {
      return found;
    }
    boolean needsControlGroups =
        processTags.stream().anyMatch(processTag -> processTag.systemdUnit() != null);
    for (int i = 0; i < pids.length && i < MAX_PROCESSES; i++) {
      String environment = "\0" + read(pids[i], "environ", MAX_ENVIRONMENT_BYTES) + "\0";
      String controlGroups = needsControlGroups ? read(pids[i], "cgroup", MAX_CGROUP_BYTES) : "";
      for (ResourceProcessTag processTag : processTags) {
        if (hasTag(environment, processTag) || isInUnit(controlGroups, processTag.systemdUnit())) {
          addIfRunning(
              Long.parseLong(pids[i]),
              found.computeIfAbsent(processTag, none -> new ArrayList<>()));
        }
      }
    }
    found.values().forEach(list -> list.sort(OLDEST_FIRST));
    return found;
  }

  private void addIfRunning(long pid, List<ProcessId> processes) {
    ProcessStat stat = readStat(pid);
    if (stat != null && stat.isRunning() && !isStartedByUs(stat)) {
      processes.add(new ProcessId(pid, stat.started()));
    }
  }

  @Override
  public boolean isRunning(ProcessId process) {
    ProcessStat stat = readStat(process.pid());
    return stat != null && stat.isRunning() && stat.started() == process.started();
  }

  @Override
  public OpenProcess open(ProcessId process) {
    String pid = Long.toString(process.pid());
    // The file of the process has the same state, but adds up the times of all its threads.
    Path mainThread = procFolder.resolve(pid).resolve("task").resolve(pid).resolve("stat");
    try {
      OpenProcess opened = new OpenStatFile(new RandomAccessFile(mainThread.toFile(), "r"));
      // Checked afterwards, because another process may have taken the number before.
      if (isRunning(process)) {
        return opened;
      }
      opened.close();
      return () -> false;
    } catch (FileNotFoundException exitedOrOutOfDescriptors) {
      return () -> isRunning(process);
    }
  }

  /** Returns a process with its start time; null if it has ended. */
  public @Nullable ProcessId identify(long pid) {
    ProcessStat stat = readStat(pid);
    return stat == null ? null : new ProcessId(pid, stat.started());
  }

  /**
   * Checks whether a program that this process started, and that still runs, started the process. A
   * daemon gets another parent when the program that started it ends.
   */
  private boolean isStartedByUs(ProcessStat stat) {
    ProcessStat ancestor = stat;
    for (int i = 0; i < MAX_ANCESTORS && ancestor != null && ancestor.parent() > 0; i++) {
      if (ancestor.parent() == ownPid) {
        return true;
      }
      ancestor = readStat(ancestor.parent());
    }
    return false;
  }

  private static boolean hasTag(String environment, ResourceProcessTag processTag) {
    return environment.contains(
        "\0" + ResourceProcessTag.VARIABLE + "=" + processTag.value() + "\0");
  }

  /**
   * Searches the lines of the hierarchies. Each ends with the path of the group, see cgroups(7).
   */
  private static boolean isInUnit(String controlGroups, @Nullable String unit) {
    return unit != null
        && controlGroups.lines().anyMatch(line -> (line + "/").contains("/" + unit + "/"));
  }

  private static boolean isNumber(String name) {
    return name.length() <= 10 && name.chars().allMatch(each -> each >= '0' && each <= '9');
  }

  private @Nullable ProcessStat readStat(long pid) {
    return ProcessStat.parse(read(Long.toString(pid), "stat", MAX_STAT_BYTES));
  }

  /**
   * Returns the beginning of a file, or nothing if it cannot be read because the process has
   * exited.
   */
  private String read(String pid, String name, int maxBytes) {
    try (InputStream directory =
        new FileInputStream(procFolder.resolve(pid).resolve(name).toFile())) {
      return new String(directory.readNBytes(maxBytes), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  private static boolean isRunningState(char state) {
    return state != 'Z' && state != 'X';
  }

  /** An open file stays with its process, even if another one gets the number. */
  private static final class OpenStatFile implements OpenProcess {
    /** Fits the number, the name and the state, and no later field contains a parenthesis. */
    private static final int HEAD_BYTES = 128;

    private final RandomAccessFile file;
    private final byte[] head = new byte[HEAD_BYTES];

    OpenStatFile(RandomAccessFile file) {
      this.file = file;
    }

    @Override
    public boolean isRunning() {
      try {
        file.seek(0);
        int length = Math.max(0, file.read(head));
        String line = new String(head, 0, length, StandardCharsets.ISO_8859_1);
        int name = line.lastIndexOf(") ");
        return name >= 0 && name + 2 < length && isRunningState(line.charAt(name + 2));
      } catch (IOException exited) {
        return false;
      }
    }

    @Override
    public void close() {
      try {
        file.close();
      } catch (IOException nothingWasWritten) {
        // The descriptor is released anyway.
      }
    }
  }

  /**
   * The state, parent and start time in {@code /proc/PID/stat}, see proc(5).
   *
   * @param state {@code R}, {@code S}, {@code Z}, …
   * @param parent the ID of the parent process
   * @param started in kernel ticks since the machine's start
   */
  private record ProcessStat(char state, long parent, long started) {
    // Positions after the program's name, where the state is at 0.
    private static final int PARENT = 1;
    private static final int STARTED = 19;

    /** Parses the line, or returns null if it is invalid. */
    static @Nullable ProcessStat parse(String line) {
      // The program's name is in parentheses, and may contain spaces and parentheses itself.
      int name = line.lastIndexOf(") ");
      String[] fields = name < 0 ? new String[0] : line.substring(name + 2).split(" ", -1);
      if (fields.length <= STARTED || fields[0].length() != 1) {
        return null;
      }
      try {
        return new ProcessStat(
            fields[0].charAt(0), Long.parseLong(fields[PARENT]), Long.parseLong(fields[STARTED]));
      } catch (NumberFormatException e) {
        return null;
      }
    }

    /** Returns false for a zombie process. */
    boolean isRunning() {
      return isRunningState(state);
    }
  }
}
