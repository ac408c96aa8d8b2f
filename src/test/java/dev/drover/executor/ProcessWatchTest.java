package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.fencing.ManualTimer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when exited processes are reported. Only the test advances the time. */
class ProcessWatchTest {
  private static final Duration INTERVAL = Duration.ofMillis(50);

  private final FakeProcessTable processTable = new FakeProcessTable();
  private final ManualTimer timer = new ManualTimer();
  private final ProcessWatch processWatch = new ProcessWatch(processTable, timer, INTERVAL);
  private final List<String> resourcesWithExits = new ArrayList<>();

  private void watchResource(String resource, int maxProcesses) {
    processWatch.watch(
        resource,
        new ResourceProcessTag(resource, null),
        maxProcesses,
        () -> resourcesWithExits.add(resource));
    timer.advance(Duration.ZERO);
  }

  @Test
  void reportsExitOnceAtNextCheck() {
    processTable.startProcess("web", 10, 1);
    processTable.startProcess("db", 11, 1);
    watchResource("web", 8);
    watchResource("db", 8);
    timer.advance(INTERVAL);
    processTable.endProcess(10);
    assertEquals(List.of(), resourcesWithExits);
    timer.advance(INTERVAL);
    assertEquals(List.of("web"), resourcesWithExits);
    timer.advance(INTERVAL.multipliedBy(100));
    assertEquals(List.of("web"), resourcesWithExits);
  }

  @Test
  void reportsSimultaneousExitsOnceAndWatchesRemainingProcesses() {
    for (int pid = 1; pid <= 3; pid++) {
      processTable.startProcess("web", pid, pid);
    }
    watchResource("web", 8);
    processTable.endProcess(1);
    processTable.endProcess(2);
    timer.advance(INTERVAL);
    assertEquals(List.of("web"), resourcesWithExits);
    processTable.endProcess(3);
    timer.advance(INTERVAL);
    assertEquals(List.of("web", "web"), resourcesWithExits);
  }

  @Test
  void noticesReusedPid() {
    processTable.startProcess("web", 10, 1);
    watchResource("web", 8);
    processTable.endProcess(10);
    processTable.startProcess("other", 10, 2);
    timer.advance(INTERVAL);
    assertEquals(List.of("web"), resourcesWithExits);
  }

  @Test
  void watchesOnlyOldestProcesses() {
    processTable.startProcess("web", 10, 1);
    processTable.startProcess("web", 20, 2);
    processTable.startProcess("web", 30, 3);
    watchResource("web", 2);
    processTable.endProcess(30);
    timer.advance(INTERVAL);
    assertEquals(List.of(), resourcesWithExits);
    processTable.endProcess(20);
    timer.advance(INTERVAL);
    assertEquals(List.of("web"), resourcesWithExits);
  }

  @Test
  void limitsTotalNumberOfProcesses() {
    for (int pid = 1; pid <= ProcessWatch.MAX_PROCESSES; pid++) {
      processTable.startProcess("many", pid, pid);
    }
    processTable.startProcess("web", 1000, 1000);
    watchResource("many", 1000);
    watchResource("web", 8);
    processTable.endProcess(1000);
    timer.advance(INTERVAL);
    assertEquals(List.of(), resourcesWithExits);
    processWatch.unwatch("many");
    processTable.startProcess("web", 1001, 1001);
    watchResource("web", 8);
    processTable.endProcess(1001);
    timer.advance(INTERVAL);
    assertEquals(List.of("web"), resourcesWithExits, "unwatching makes room for other processes");
  }

  @Test
  void reportsExitBeforeProcessesAreReplaced() {
    processTable.startProcess("web", 10, 1);
    watchResource("web", 8);
    processTable.endProcess(10);
    processTable.startProcess("web", 11, 2);
    watchResource("web", 8);
    assertEquals(List.of("web"), resourcesWithExits);
    processTable.endProcess(11);
    timer.advance(INTERVAL);
    assertEquals(List.of("web", "web"), resourcesWithExits);
  }

  @Test
  void reportsNothingAfterUnwatch() {
    processTable.startProcess("web", 10, 1);
    watchResource("web", 8);
    processWatch.unwatch("web");
    processTable.endProcess(10);
    timer.advance(INTERVAL);
    assertEquals(List.of(), resourcesWithExits);
  }

  @Test
  void findsProcessesOfSeveralResourcesAtOnce() {
    for (String resource : List.of("a", "b", "c")) {
      processWatch.watch(resource, new ResourceProcessTag(resource, null), 8, () -> {});
    }
    timer.advance(INTERVAL);
    assertEquals(1, processTable.searchCount);
  }

  private void monitorEvery10Seconds(String resource, int times) {
    for (int i = 0; i < times; i++) {
      timer.advance(Duration.ofSeconds(10));
      processWatch.keepWatching(
          resource,
          new ResourceProcessTag(resource, null),
          8,
          () -> resourcesWithExits.add(resource));
      timer.advance(Duration.ZERO);
    }
  }

  @Test
  void searchesAgainOnlyAfterAnExitOrAnOperation() {
    processTable.startProcess("web", 10, 1);
    processTable.startProcess("web", 11, 2);
    monitorEvery10Seconds("web", 100);
    assertEquals(7, processTable.searchCount, "those of the first minute");

    processTable.endProcess(11);
    processTable.startProcess("web", 12, 3);
    monitorEvery10Seconds("web", 100);
    assertEquals(14, processTable.searchCount);
    processTable.endProcess(12);
    timer.advance(INTERVAL);
    assertEquals(List.of("web", "web"), resourcesWithExits);

    monitorEvery10Seconds("web", 100);
    int searches = processTable.searchCount;
    watchResource("web", 8);
    assertEquals(searches + 1, processTable.searchCount);
  }

  @Test
  void findsAProcessThatAppearsLongAfterTheStart() {
    watchResource("web", 8);
    monitorEvery10Seconds("web", 4);
    processTable.startProcess("web", 10, 1);
    monitorEvery10Seconds("web", 1);

    processTable.endProcess(10);
    timer.advance(INTERVAL);

    assertEquals(List.of("web"), resourcesWithExits);
  }

  @Test
  void zeroIntervalDisablesWatch() {
    ProcessWatch disabledWatch = new ProcessWatch(processTable, timer, Duration.ZERO);
    processTable.startProcess("web", 10, 1);
    disabledWatch.watch(
        "web", new ResourceProcessTag("web", null), 8, () -> resourcesWithExits.add("web"));
    timer.advance(INTERVAL);
    processTable.endProcess(10);
    timer.advance(INTERVAL);
    assertEquals(0, processTable.searchCount);
    assertEquals(List.of(), resourcesWithExits);
  }
}
