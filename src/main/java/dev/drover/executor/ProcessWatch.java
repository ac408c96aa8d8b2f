package dev.drover.executor;

import dev.drover.executor.process.TaskTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reports when a process of a watched resource has exited, by checking its processes at intervals.
 *
 * <p>All methods return at once and may be called on any thread. The timer does the work in the
 * order of the calls.
 */
public final class ProcessWatch {
  /**
   * Port: finds the processes of resources on this machine. Ignores processes that it cannot read.
   */
  public interface ProcessTable {
    /**
     * Finds all running processes with one of these tags, oldest first. Ignores programs that
     * Drover has started and that still run, with their children, because an agent is not a part of
     * its resource. Reads every process of the machine.
     */
    Map<ResourceProcessTag, List<ProcessId>> find(Set<ResourceProcessTag> processTags);

    /** Checks whether a process still runs. Zombie processes do not. */
    boolean isRunning(ProcessId process);

    /** Prepares frequent checks of a process. The caller must close the result. */
    default OpenProcess open(ProcessId process) {
      return () -> isRunning(process);
    }
  }

  /** A process that is checked many times a second. */
  public interface OpenProcess extends AutoCloseable {
    /** Checks whether the process still runs. A zombie process does not. */
    boolean isRunning();

    @Override
    default void close() {}
  }

  /**
   * A process number with its start time, so that a reused number is noticed.
   *
   * @param started in kernel ticks since the machine's start
   */
  public record ProcessId(long pid, long started) {}

  /** The maximum number of watched processes. Exits of others are found by the next monitor. */
  static final int MAX_PROCESSES = 256;

  /** A service that has had the same processes for this time has finished starting them. */
  static final Duration SETTLING_TIME = Duration.ofMinutes(1);

  private final ProcessTable table;
  private final TaskTimer timer;
  private final Duration interval;

  // Only tasks of the timer use these fields.
  private final Map<String, WatchRequest> requests = new LinkedHashMap<>();
  private final Map<String, WatchedResource> watchedResources = new LinkedHashMap<>();
  private boolean isChecking;

  private record WatchRequest(
      ResourceProcessTag processTag, int maxProcesses, Runnable whenExited, boolean isRepeated) {}

  /** The processes that the last search has found for a resource, except those that have exited. */
  private final class WatchedResource {
    private final WatchRequest request;
    private final Map<ProcessId, OpenProcess> processes = new LinkedHashMap<>();
    private Duration unchangedSince = timer.now();

    /** Whether another search is unlikely to find other processes. */
    private boolean isSettled;

    WatchedResource(WatchRequest request, List<ProcessId> found) {
      this.request = request;
      found.forEach(process -> processes.put(process, table.open(process)));
    }

    /** Removes exited processes, and returns whether there were any. */
    boolean removeExited() {
      boolean hasExits = false;
      for (Iterator<OpenProcess> each = processes.values().iterator(); each.hasNext(); ) {
        OpenProcess process = each.next();
        if (!process.isRunning()) {
          process.close();
          each.remove();
          hasExits = true;
          isSettled = false;
          unchangedSince = timer.now();
        }
      }
      return hasExits;
    }

    void close() {
      processes.values().forEach(OpenProcess::close);
    }
  }

  /**
   * Creates a watch without resources.
   *
   * @param timer runs one task at a time
   * @param interval the time between two checks; zero disables the watch
   */
  public ProcessWatch(ProcessTable table, TaskTimer timer, Duration interval) {
    this.table = table;
    this.timer = timer;
    this.interval = interval;
  }

  /** Returns the timer that runs the checks. */
  public TaskTimer timer() {
    return timer;
  }

  /**
   * Watches the current processes of a resource instead of the previous ones. If one of the
   * previous processes has exited, this is reported.
   *
   * @param maxProcesses how many of the oldest processes are watched; 1 or more
   * @param whenExited is called by the timer at each check that finds exited processes; must not
   *     block or throw an exception
   */
  public void watch(
      String resource, ResourceProcessTag processTag, int maxProcesses, Runnable whenExited) {
    if (!interval.isZero()) {
      timer.schedule(
          Duration.ZERO,
          () ->
              requestWatch(
                  resource, new WatchRequest(processTag, maxProcesses, whenExited, false)));
    }
  }

  /**
   * Does the same as {@link #watch} for a resource on which no operation has acted since then. Once
   * its processes have settled, it does not search again while they all live.
   */
  public void keepWatching(
      String resource, ResourceProcessTag processTag, int maxProcesses, Runnable whenExited) {
    if (!interval.isZero()) {
      WatchRequest request = new WatchRequest(processTag, maxProcesses, whenExited, true);
      timer.schedule(
          Duration.ZERO,
          () -> {
            if (!isSettled(resource, request)) {
              requestWatch(resource, request);
            }
          });
    }
  }

  private boolean isSettled(String resource, WatchRequest request) {
    WatchedResource watched = watchedResources.get(resource);
    return watched != null
        && watched.isSettled
        && watched.request.processTag.equals(request.processTag)
        && watched.request.maxProcesses == request.maxProcesses;
  }

  /** Stops watching a resource. A report that is in progress may still arrive. */
  public void unwatch(String resource) {
    if (!interval.isZero()) {
      timer.schedule(
          Duration.ZERO,
          () -> {
            requests.remove(resource);
            Optional.ofNullable(watchedResources.remove(resource))
                .ifPresent(WatchedResource::close);
          });
    }
  }

  /** Searches once for all requests that arrive together. */
  private void requestWatch(String resource, WatchRequest request) {
    requests.put(resource, request);
    if (requests.size() == 1) {
      timer.schedule(Duration.ZERO, this::findProcesses);
    }
  }

  private void findProcesses() {
    if (requests.isEmpty()) {
      return;
    }
    Map<String, WatchRequest> currentRequests = new LinkedHashMap<>(requests);
    requests.clear();
    Set<ResourceProcessTag> processTags =
        currentRequests.values().stream().map(WatchRequest::processTag).collect(Collectors.toSet());
    Map<ResourceProcessTag, List<ProcessId>> found = table.find(processTags);
    currentRequests.forEach((resource, each) -> replace(resource, each, found));
    if (!isChecking) {
      scheduleCheck();
    }
  }

  private void replace(
      String resource, WatchRequest request, Map<ResourceProcessTag, List<ProcessId>> found) {
    WatchedResource previous = watchedResources.remove(resource);
    long capacity =
        MAX_PROCESSES
            - watchedResources.values().stream().mapToLong(each -> each.processes.size()).sum();
    List<ProcessId> processes =
        found.getOrDefault(request.processTag, List.of()).stream()
            .limit(Math.min(request.maxProcesses, capacity))
            .toList();
    WatchedResource current = new WatchedResource(request, processes);
    watchedResources.put(resource, current);
    if (previous == null) {
      return;
    }
    boolean hasExits = previous.removeExited();
    previous.close();
    boolean isComplete = capacity >= request.maxProcesses;
    if (request.isRepeated
        && isComplete
        && previous.processes.keySet().equals(current.processes.keySet())) {
      current.unchangedSince = previous.unchangedSince;
      current.isSettled = timer.now().minus(current.unchangedSince).compareTo(SETTLING_TIME) >= 0;
    }
    if (hasExits) {
      previous.request.whenExited.run();
    }
  }

  /** Uses no streams, because it is the most frequent task of an idle node. */
  private void check() {
    List<WatchedResource> resourcesWithExits = new ArrayList<>();
    for (WatchedResource resource : watchedResources.values()) {
      if (resource.removeExited()) {
        resourcesWithExits.add(resource);
      }
    }
    scheduleCheck();
    resourcesWithExits.forEach(each -> each.request.whenExited.run());
  }

  private void scheduleCheck() {
    isChecking = false;
    for (WatchedResource resource : watchedResources.values()) {
      isChecking |= !resource.processes.isEmpty();
    }
    if (isChecking) {
      timer.schedule(interval, this::check);
    }
  }
}
