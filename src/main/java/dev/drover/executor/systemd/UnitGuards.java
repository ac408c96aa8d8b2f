package dev.drover.executor.systemd;

import dev.drover.executor.UnitName;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.format.DurableFiles;
import dev.drover.model.guard.StartGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Writes and removes the drop-ins with which systemd refuses each start of a unit that has no
 * {@linkplain StartPermits permit}. They are on disk, so they need no daemon and outlast a reboot.
 *
 * <p>All methods block. The messages of their exceptions are for people.
 */
public final class UnitGuards {
  /** The directory for drop-ins that outlast a reboot. */
  public static final Path FOLDER = Path.of("/etc/systemd/system");

  /**
   * Follows {@code override.conf}, and precedes the drop-in of an empty start, which resets it. The
   * scripts of the packages know this name too.
   */
  public static final String FILE_NAME = "zz-drover-guard.conf";

  /** Why a unit is guarded, and how. */
  public record Guard(String resource, StartGuard kind) {
    /** Returns the guard that applies if two resources name the same unit. */
    public Guard stricter(Guard other) {
      return other.kind.compareTo(kind) > 0 ? other : this;
    }
  }

  private static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(30);

  private final Path folder;
  private final ProgramRunner programs;

  /**
   * Creates an instance for a directory.
   *
   * @param folder such as {@link #FOLDER}
   */
  public UnitGuards(Path folder, ProgramRunner programs) {
    this.folder = folder;
    this.programs = programs;
  }

  /** Returns the guarded units in alphabetical order. */
  public List<String> list() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(entry -> Files.exists(entry.resolve(FILE_NAME)))
          .map(entry -> entry.getFileName().toString().replaceFirst("\\.d$", ""))
          .sorted()
          .toList();
    }
  }

  /** Returns those among them that are not guarded as the job of a timer. */
  public List<String> listResources() throws IOException {
    return list().stream().filter(unit -> isResource(folder, unit)).toList();
  }

  /**
   * Guards these units, the jobs of the timers among them, and no others, and makes sure that
   * systemd applies the guards.
   *
   * @param resources the guards by the full names of their units
   * @param unguarded the units of other resources, which are no jobs
   */
  public void replaceAll(Map<String, Guard> resources, Set<String> unguarded) throws IOException {
    boolean hasChanged = false;
    for (Map.Entry<String, Guard> each : resources.entrySet()) {
      String unit = each.getKey();
      Guard guard = each.getValue();
      hasChanged |= write(fileOf(unit), GuardFiles.dropIn(unit, guard.resource(), guard.kind()));
      hasChanged |= write(explainerOf(guard.kind()), GuardFiles.explainer(guard.kind()));
    }
    Map<String, List<String>> timersByJob = findJobs(resources.keySet(), unguarded);
    for (Map.Entry<String, List<String>> job : timersByJob.entrySet()) {
      hasChanged |= write(fileOf(job.getKey()), GuardFiles.dropInOfJob(job.getValue()));
    }
    Set<String> guarded = new TreeSet<>(resources.keySet());
    guarded.addAll(timersByJob.keySet());
    for (String unit : list()) {
      if (!guarded.contains(unit)) {
        delete(fileOf(unit));
        hasChanged = true;
      }
    }
    if (resources.isEmpty()) {
      for (StartGuard kind : StartGuard.values()) {
        delete(explainerOf(kind));
      }
    }
    putIntoForce(guarded, hasChanged);
  }

  /** Returns the timers of each job that is no resource itself. */
  private Map<String, List<String>> findJobs(Set<String> guarded, Set<String> unguarded)
      throws IOException {
    Map<String, List<String>> timersByJob = new TreeMap<>();
    for (String timer : guarded.stream().filter(UnitName::isTimer).sorted().toList()) {
      CompletableFuture<Optional<List<String>>> answer = new CompletableFuture<>();
      JobFinder.find(programs, timer, answer::complete);
      answer.join().orElseThrow(() -> new IOException("systemd does not answer")).stream()
          .filter(job -> !guarded.contains(job) && !unguarded.contains(job))
          .forEach(job -> timersByJob.computeIfAbsent(job, none -> new ArrayList<>()).add(timer));
    }
    return timersByJob;
  }

  private void putIntoForce(Set<String> guarded, boolean hasChanged) throws IOException {
    Map<String, UnitProperties> loaded = hasChanged ? Map.of() : showLoaded(guarded);
    // A reload without need would make systemd forget failed stop commands.
    if (hasChanged || !loaded.values().stream().allMatch(UnitGuards::isGuarded)) {
      reloadSystemd();
      loaded = showLoaded(guarded);
    }
    for (Map.Entry<String, UnitProperties> unit : loaded.entrySet()) {
      if (!isGuarded(unit.getValue())) {
        throw new IOException("systemd does not read `%s`".formatted(fileOf(unit.getKey())));
      }
      Optional<String> bypass = GuardBypass.find(unit.getValue());
      if (bypass.isPresent()) {
        throw new IOException(bypass.get());
      }
    }
  }

  /** Removes the guard of a unit. */
  public void remove(String unit) throws IOException {
    delete(fileOf(unit));
    reloadSystemd();
  }

  /** Returns the kind of a unit's guard in a directory; empty if it has none. */
  static Optional<StartGuard> find(Path folder, String unit) {
    return read(folder, unit).map(GuardFiles::kindOf);
  }

  /** Whether a unit is guarded as a resource, and not as the job of a timer. */
  static boolean isResource(Path folder, String unit) {
    return read(folder, unit).filter(dropIn -> !GuardFiles.isOfJob(dropIn)).isPresent();
  }

  private static Optional<String> read(Path folder, String unit) {
    try {
      return Optional.of(Files.readString(folder.resolve(unit + ".d").resolve(FILE_NAME)));
    } catch (IOException missing) {
      return Optional.empty();
    }
  }

  private Path explainerOf(StartGuard kind) {
    return folder.resolve(GuardFiles.explainerName(kind));
  }

  private Path fileOf(String unit) {
    return folder.resolve(unit + ".d").resolve(FILE_NAME);
  }

  /** Writes a file, and returns whether it has changed. */
  private boolean write(Path file, String text) throws IOException {
    Path directory = Objects.requireNonNull(file.getParent());
    try {
      if (Files.exists(file) && Files.readString(file).equals(text)) {
        return false;
      }
      if (!Files.isDirectory(directory)) {
        Files.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        DurableFiles.syncFolder(folder);
      }
      DurableFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
      return true;
    } catch (IOException failure) {
      throw new IOException("cannot write `%s`: %s".formatted(file, reasonOf(failure)), failure);
    }
  }

  private static void delete(Path file) throws IOException {
    try {
      if (Files.exists(file)) {
        DurableFiles.delete(file);
      }
    } catch (IOException failure) {
      throw new IOException("cannot remove `%s`: %s".formatted(file, reasonOf(failure)), failure);
    }
  }

  private static String reasonOf(IOException failure) {
    if (failure instanceof AccessDeniedException) {
      return "permission denied";
    }
    return failure instanceof FileSystemException known && known.getReason() != null
        ? known.getReason()
        : failure.toString();
  }

  /** Returns the files of those units that systemd could start. */
  private Map<String, UnitProperties> showLoaded(Set<String> units) throws IOException {
    Map<String, UnitProperties> loaded = new LinkedHashMap<>();
    for (String unit : units) {
      CompletableFuture<Optional<String>> answer = new CompletableFuture<>();
      UnitDefinitions.show(
          programs, List.of(unit), "LoadState,FragmentPath,DropInPaths", answer::complete);
      String text = answer.join().orElseThrow(() -> new IOException("systemd does not answer"));
      for (UnitProperties properties : UnitProperties.readAll(text)) {
        if (properties.value("LoadState").equals("loaded")) {
          loaded.put(unit, properties);
        }
      }
    }
    return loaded;
  }

  static boolean isGuarded(UnitProperties unit) {
    return unit.words("DropInPaths").stream().anyMatch(path -> path.contains("/" + FILE_NAME));
  }

  private void reloadSystemd() throws IOException {
    CompletableFuture<ProgramResult> ended = new CompletableFuture<>();
    programs.start(
        Program.of(List.of("/usr/bin/systemctl", "daemon-reload"), RELOAD_TIMEOUT),
        ended::complete);
    ProgramResult result = ended.join();
    if (result.endKind() != ProgramResult.EndKind.EXITED || result.exitCode() != 0) {
      throw new IOException("`systemctl daemon-reload` failed");
    }
  }
}
