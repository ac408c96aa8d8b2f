package dev.drover.daemon.rules;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.util.Map;

/**
 * The failure of a member to load stored rules.
 *
 * @param files text by path
 * @param reason the error on one line
 * @param isLasting whether another attempt would fail too, because no disk is the cause
 */
public record LoadFailure(Map<String, String> files, String reason, boolean isLasting) {
  static LoadFailure of(Map<String, String> files, Throwable error) {
    return new LoadFailure(
        files,
        RulesWithFallback.describe(error).strip().replaceAll("\\s*\n\\s*", "; "),
        !RulesWithFallback.hasCause(error, IOException.class));
  }

  /** Returns the consequence and the reason, for people. */
  String describe() {
    String consequence =
        new StoredRules(files).guardedIfUnloadable() == null
            ? "ignores their bans and waits"
            : "starts, promotes and moves no service";
    return "A leader without them %s. The error is: %s".formatted(consequence, reason);
  }

  /** Returns the problem for the status, from the result of {@link #describe} on some member. */
  public static ClusterProblem toProblem(String member, String description) {
    return ClusterProblem.error(
        ProblemId.RULES_FAILED,
        member,
        "%s cannot load the cluster's rules. %s".formatted(member, description),
        RemedyKind.REPLACE_UNLOADABLE_RULES.of());
  }
}
