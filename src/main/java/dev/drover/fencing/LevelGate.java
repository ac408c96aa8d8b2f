package dev.drover.fencing;

import dev.drover.devices.FencingDevice;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Admits the fencing levels of a member of a pair, and so sees how long they take. Behind a gate, a
 * reboot counts as done once the power is off. Called on any thread.
 */
public interface LevelGate {
  /**
   * Whether a level may be used now.
   *
   * @param refusal why it must be skipped; null if it may be used
   * @param isEarly whether the wait has ended because the node is off
   * @param deadline kills the level's agents when it completes
   */
  record Admission(@Nullable String refusal, boolean isEarly, CompletableFuture<Void> deadline) {
    static Admission unlimited() {
      return new Admission(null, false, new CompletableFuture<>());
    }

    static Admission refused(String reason) {
      return new Admission(reason, false, new CompletableFuture<>());
    }
  }

  /** Whether this gate takes the place of all delays, those of the devices included. */
  boolean replacesDelays();

  /** Announces a level that may be needed, in the order in which the levels are tried. */
  void expect(List<FencingDevice> level);

  /** Completes when a level may be used, or must be skipped. */
  CompletableFuture<Admission> admit(List<FencingDevice> level);

  /** Handles that the calls of the admitted level have ended. */
  void levelEnded(boolean hasSucceeded);

  /** Handles that a machine stays off, although it was to reboot. */
  void turningOnFailed(String reason);
}
