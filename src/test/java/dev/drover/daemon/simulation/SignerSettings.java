package dev.drover.daemon.simulation;

import dev.drover.model.config.CheckConfig;
import java.time.Duration;

/**
 * The signer of a cluster file that turns the handover on.
 *
 * @param hasRoles whether only its promoted instance signs
 * @param check the check that reads the block time
 */
public record SignerSettings(String service, boolean hasRoles, Duration margin, CheckConfig check) {
  static final String OPTION = "x-drover-handover-margin";

  /** Returns a cluster file in which the option has a name that nothing reads. */
  static String withoutHandover(String text) {
    return text.replace(OPTION, "x-unused-margin");
  }

  /** Returns the time that a handover may add if the chain advances, and its target is current. */
  public Duration maxWait() {
    Duration block =
        check.settings().containsKey("genesis-time")
            ? check.slotLength()
            : SimulatedChain.BLOCK_TIME;
    return margin.plus(block.multipliedBy(2)).plus(check.interval());
  }
}
