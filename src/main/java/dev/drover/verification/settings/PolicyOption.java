package dev.drover.verification.settings;

import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.model.CompoundDuration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A resource option that has an effect only with one of the shipped policies.
 *
 * @param policy the name of that policy
 */
public record PolicyOption(String name, String policy, OptionType type) {
  static final List<PolicyOption> ALL =
      List.of(
          new PolicyOption("x-failover-interval", "one-failover-per-hour", OptionType.DURATION),
          new PolicyOption("x-keep-reserve", "failover-reserve", OptionType.BOOLEAN),
          new PolicyOption("x-main", "independent-sidecars", OptionType.BOOLEAN),
          new PolicyOption("x-max-lag", "no-lagging-backup", OptionType.INTEGER),
          new PolicyOption("x-movable", "relieve-busy-node", OptionType.BOOLEAN),
          new PolicyOption("x-quarantine", "quarantine", OptionType.BOOLEAN),
          new PolicyOption("x-restart-after-promotion", "restart-after-promotion", OptionType.TEXT),
          new PolicyOption("x-start-last", "start-last", OptionType.BOOLEAN),
          new PolicyOption("x-wait-after-fencing", "wait-after-fencing", OptionType.DURATION));

  /** The options that keep a signer from starting too early, or on an unfit node. */
  private static final Set<String> PROTECTIONS =
      Set.of("x-failover-interval", "x-max-lag", "x-quarantine", "x-wait-after-fencing");

  public static Optional<PolicyOption> find(String name) {
    return ALL.stream().filter(option -> option.name.equals(name)).findFirst();
  }

  boolean protects() {
    return PROTECTIONS.contains(name);
  }

  /** Whether the policy reads a value as it is written. */
  boolean accepts(String value) {
    return type.accepts(
        type == OptionType.DURATION ? CompoundDuration.simplify(value).replace(" ", "") : value);
  }
}
