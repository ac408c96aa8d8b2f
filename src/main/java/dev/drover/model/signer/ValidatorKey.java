package dev.drover.model.signer;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the options of a signer say about its key.
 *
 * @param address the validator's public address; empty if it is not set
 * @param followerFile the path of the follower's own key file; empty if it is not set
 */
public record ValidatorKey(String address, String followerFile) {
  public static final String ADDRESS = "x-drover-validator-address";
  public static final String FOLLOWER_FILE = "x-drover-follower-key-file";

  /** The start of a signer has its options as variables, so that of a follower gets other names. */
  private static final String VARIABLE_PREFIX = "signer-";

  static ValidatorKey in(Map<String, String> options) {
    return new ValidatorKey(
        options.getOrDefault(ADDRESS, ""), options.getOrDefault(FOLLOWER_FILE, ""));
  }

  /** Returns the key with which a start must compare the follower's key file, if there is one. */
  public static Optional<ValidatorKey> ofStart(Map<String, String> variables) {
    return Optional.ofNullable(variables.get(VARIABLE_PREFIX + FOLLOWER_FILE))
        .map(file -> new ValidatorKey(variables.getOrDefault(VARIABLE_PREFIX + ADDRESS, ""), file));
  }

  /** Returns the variables that {@link #ofStart} reads; none unless both options are set. */
  public Map<String, String> toStartVariables() {
    return address.isEmpty() || followerFile.isEmpty()
        ? Map.of()
        : new TreeMap<>(
            Map.of(
                VARIABLE_PREFIX + ADDRESS, address, VARIABLE_PREFIX + FOLLOWER_FILE, followerFile));
  }

  /** Whether either option is set. */
  public boolean isConfigured() {
    return !address.isEmpty() || !followerFile.isEmpty();
  }
}
