package dev.drover.recording;

import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.LeaderToken;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A decision with its input.
 *
 * @param rules the files of the policy or copy that has decided; empty for the built-in rules
 * @param token null if the decision has none
 */
public record MadeDecision(
    Decider decider,
    ClusterState state,
    Instant time,
    Map<String, String> rules,
    ExecutableDecision decision,
    @Nullable LeaderToken token) {}
