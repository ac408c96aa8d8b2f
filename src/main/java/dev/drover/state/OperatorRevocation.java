package dev.drover.state;

import dev.drover.state.ConfigurationOverride.Kind;
import java.time.Instant;
import java.util.List;

/**
 * Records that the present certificates of an operator are not accepted any more. It is stored like
 * a cluster option that no rule reads.
 */
public final class OperatorRevocation {
  private static final String PREFIX = "#revoked-operator-";

  private OperatorRevocation() {}

  /** Returns the override that revokes the certificates of an operator. */
  public static ConfigurationOverride of(String operator) {
    return new ConfigurationOverride(Kind.CLUSTER_OPTION, "", PREFIX + operator, "true");
  }

  /** Returns whether an override revokes certificates, and changes no option. */
  public static boolean isRevocation(ConfigurationOverride override) {
    return override.kind() == Kind.CLUSTER_OPTION && override.name().startsWith(PREFIX);
  }

  /**
   * Returns whether a certificate is revoked. One that was created after the operator was removed
   * is valid.
   *
   * @param certificateTime when the certificate was created
   */
  public static boolean isRevoked(
      List<ConfigurationOverride> overrides, String operator, Instant certificateTime) {
    return overrides.stream()
        .filter(override -> isRevocation(override) && override.name().equals(PREFIX + operator))
        .map(ConfigurationOverride::changedAt)
        .anyMatch(removedAt -> removedAt == null || certificateTime.toEpochMilli() <= removedAt);
  }

  /** Describes a revocation in one line. */
  static String describe(ConfigurationOverride revocation) {
    return "the operator `%s` is removed".formatted(revocation.name().substring(PREFIX.length()));
  }
}
