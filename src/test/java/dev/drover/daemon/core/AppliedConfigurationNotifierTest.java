package dev.drover.daemon.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.core.ReplicatedState.AppliedConfigurationNotifier;
import dev.drover.state.LogEntry;
import dev.drover.state.StatusPatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Counts the updates that changes of configuration and rules cause. */
class AppliedConfigurationNotifierTest {
  private static final LogEntry CONFIGURATION_CHANGE =
      new LogEntry.ConfigurationChange(-1, "c.yaml", "", "ann", 0, null);
  private static final LogEntry RULES_CHANGE = new LogEntry.RulesChange(-1, Map.of(), "ann", 0);

  private final Deque<Runnable> loop = new ArrayDeque<>();
  private final List<Boolean> updates = new ArrayList<>();
  private final AppliedConfigurationNotifier configurationNotifier =
      new AppliedConfigurationNotifier(loop::add, updates::add);

  private void runLoop() {
    while (!loop.isEmpty()) {
      loop.remove().run();
    }
  }

  @Test
  void waitingChangesAreOneUpdate() {
    for (int i = 0; i < 1000; i++) {
      loop.add(() -> configurationNotifier.entryApplied(CONFIGURATION_CHANGE));
    }
    runLoop();
    assertEquals(List.of(false), updates);
    configurationNotifier.entryApplied(CONFIGURATION_CHANGE);
    runLoop();
    assertEquals(List.of(false, false), updates, "a later change is a new update");
  }

  @Test
  void rulesChangeIsKeptWhenConfigurationChanges() {
    configurationNotifier.entryApplied(RULES_CHANGE);
    configurationNotifier.entryApplied(CONFIGURATION_CHANGE);
    runLoop();
    configurationNotifier.entryApplied(CONFIGURATION_CHANGE);
    runLoop();
    assertEquals(List.of(true, false), updates);
  }

  @Test
  void statusChangeCausesNoUpdate() {
    configurationNotifier.entryApplied(
        new LogEntry.StatusChange(
            new StatusPatch(true, List.of(), List.of(), null, null, null), List.of("news"), 0));
    runLoop();
    assertEquals(List.of(), updates);
  }
}
