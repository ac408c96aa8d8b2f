package dev.drover.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.client.CommandClient.CommandSession;
import dev.drover.levels.TestLevel;
import dev.drover.raft.AppendHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Changes the configuration continuously while members are killed in turn. No acknowledged change
 * may be lost, and their order must stay. No other test runs meanwhile, because the daemons need
 * the processors to keep up the rate of changes.
 */
@Isolated
class ConfigurationDurabilityTest {
  private static final List<String> NAMES = List.of("a", "b", "c");

  /**
   * The number of changes a minute by editor. It is more than a thousand, because changes that a
   * kill interrupts may not be acknowledged.
   */
  private static final Map<String, Integer> CHANGES_PER_MINUTE = Map.of("x", 1040, "y", 60);

  private static final int MIN_CHANGES_PER_MINUTE = 1000;

  /** With fewer restarts, a class archive takes longer to create than it saves. */
  private static final int MIN_KILLS_FOR_ARCHIVE = 5;

  /**
   * A member needs some seconds of processor time to start, which take minutes on a busy machine.
   * The time of the other members does not count, because they go on with the changes.
   */
  private static final Duration MAX_PROCESSOR_TIME = Duration.ofSeconds(60);

  /** After this time, members that do not come together are waiting for something else. */
  private static final Duration MAX_RECOVERY_TIME = Duration.ofMinutes(4);

  /** After this time, a cluster that has acknowledged too few changes is broken, not slow. */
  private static final Duration MAX_TIME = Duration.ofHours(1);

  /** The time from a member's death to its restart. */
  private static final Duration DOWNTIME = Duration.ofSeconds(2);

  @TempDir Path folder;

  @Test
  @Tag(TestLevel.REAL)
  void noChangeIsLostInTwentySeconds() throws Exception {
    run(Duration.ofSeconds(20), Duration.ofSeconds(3), 2, MIN_CHANGES_PER_MINUTE / 20);
  }

  @Test
  @Tag(TestLevel.SLOW)
  void noChangeIsLostInFiveMinutes() throws Exception {
    run(Duration.ofMinutes(5), Duration.ofSeconds(8), 20, 5 * MIN_CHANGES_PER_MINUTE);
  }

  /**
   * Kills members, each after a pause since the previous one is back. On a busy machine that takes
   * longer than the given time, because the test also needs enough kills and changes.
   *
   * @param minChanges the number of changes that must be acknowledged for the test to be valid
   */
  private void run(Duration time, Duration pauseAfterRecovery, int minKills, int minChanges)
      throws Exception {
    AppendHistory history = new AppendHistory();
    ScheduledExecutorService clock = Executors.newScheduledThreadPool(CHANGES_PER_MINUTE.size());
    try (MemberProcesses processes = new MemberProcesses(folder, NAMES);
        CommandSession first = processes.openSession();
        CommandSession second = processes.openSession();
        CommandSession observer = processes.openSession()) {
      for (String name : NAMES) {
        processes.start(name);
      }
      awaitAllMembers(observer, processes, NAMES);
      if (minKills >= MIN_KILLS_FOR_ARCHIVE) {
        processes.archiveClassesOf(NAMES.get(0));
      }
      List<ConfigurationEditor> editors =
          List.of(
              new ConfigurationEditor("x", first, history),
              new ConfigurationEditor("y", second, history));
      long begin = System.nanoTime();
      // Late changes are made up for, so that an election does not lower the rate.
      editors.forEach(editor -> {
        long each = TimeUnit.MINUTES.toNanos(1) / CHANGES_PER_MINUTE.get(editor.name());
        clock.scheduleAtFixedRate(editor::addChange, 0, each, TimeUnit.NANOSECONDS);
      });
      int kills = 0;
      while (System.nanoTime() - begin < time.toNanos()
          || kills < minKills
          || history.size() < minChanges) {
        assertTrue(
            System.nanoTime() - begin < MAX_TIME.toNanos(),
            "only %d changes and %d kills".formatted(history.size(), kills));
        String victim = NAMES.get(kills % NAMES.size());
        pause(pauseAfterRecovery);
        processes.kill(victim);
        kills++;
        pause(DOWNTIME);
        processes.start(victim);
        awaitAllMembers(observer, processes, List.of(victim));
      }
      double minutes = (System.nanoTime() - begin) / 60e9;
      clock.shutdown();
      assertTrue(clock.awaitTermination(2, TimeUnit.MINUTES), "the editors do not finish");
      assertNothingLost(
          history, ConfigurationEditor.changes(observer.sendRaw("config-show", Map.of()).text()));
      int unsure = editors.stream().mapToInt(ConfigurationEditor::unknownCount).sum();
      System.out.printf(
          "changes for %.1f minutes: %d kills, %d changes acknowledged (%.0f a minute), %d unsure, 0 lost%n",
          minutes, kills, history.size(), history.size() / minutes, unsure);
    } finally {
      clock.shutdownNow();
    }
  }

  private static void assertNothingLost(AppendHistory history, List<String> changes) {
    assertEquals(List.of(), history.findProblems(changes));
  }

  /** Waits until all members reach each other and one of them leads. */
  private static void awaitAllMembers(
      CommandSession observer, MemberProcesses processes, List<String> starting)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + MAX_RECOVERY_TIME.toNanos();
    while (!areAllMembersReachable(observer)) {
      for (String name : starting) {
        Duration used = processes.processorTime(name);
        if (System.nanoTime() > end || used.compareTo(MAX_PROCESSOR_TIME) > 0) {
          throw new AssertionError(
              "the members do not come together; %s has used %d s of processor time\n%s"
                  .formatted(name, used.toSeconds(), processes.readLogs()));
        }
      }
      pause(Duration.ofMillis(500));
    }
  }

  private static boolean areAllMembersReachable(CommandSession observer) {
    try {
      String status = observer.sendRaw("status", Map.of()).text();
      return !status.contains(": unreachable") && status.contains(": leader");
    } catch (IOException noMember) {
      return false;
    }
  }

  private static void pause(Duration time) {
    LockSupport.parkNanos(time.toNanos());
  }
}
