package dev.drover.recording;

import dev.drover.model.StoredName;
import dev.drover.model.status.ClusterState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One decision with everything that it depends on. The names of the components, and of those in the
 * state, are part of the format of {@link RecordingFormat}.
 *
 * @param summary what the history shows of it
 * @param state the configuration with its overrides, and the status with the cluster's memory and
 *     the notifications that are owed
 * @param restartTimeoutMs the only setting of the site file that rules read
 * @param builtInRules the version of the member's built-in rules
 * @param ownRules the version of the policy or copy that has decided; null for the built-in rules
 * @param plan the resulting {@code actions}, and a checksum of their {@code order}
 * @param isMasked whether the secrets in the state are replaced
 */
public record Recording(
    RecordingSummary summary,
    ClusterState state,
    long restartTimeoutMs,
    String builtInRules,
    @Nullable String ownRules,
    RecordedPlan plan,
    @StoredName("masked") boolean isMasked) {
  public Recording {
    RecordedRules.checkVersion(builtInRules);
    if (ownRules != null) {
      RecordedRules.checkVersion(ownRules);
    }
  }

  /** Returns the versions of all rules that a replay needs. */
  public List<String> ruleVersions() {
    return ownRules == null ? List.of(builtInRules) : List.of(builtInRules, ownRules);
  }
}
