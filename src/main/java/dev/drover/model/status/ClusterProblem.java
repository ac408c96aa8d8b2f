package dev.drover.model.status;

import org.jspecify.annotations.Nullable;

/**
 * States what is wrong with a running cluster, and how to fix it.
 *
 * @param subject the name of a node or resource; {@link #CLUSTER} if the whole cluster is concerned
 * @param sentence the problem and its consequence, for people
 * @param command the command that fixes it, perhaps after its cause was removed; null if the
 *     cluster is already dealing with it
 */
public record ClusterProblem(
    Severity severity, String subject, String sentence, @Nullable String command) {
  /** The subject of problems that concern the whole cluster. */
  public static final String CLUSTER = "cluster";

  /** Lists how bad a problem is. */
  public enum Severity {
    /** Something does not work now. */
    ERROR,
    /** Everything works, but the next failure may have worse consequences than necessary. */
    WARNING
  }

  public static ClusterProblem error(String subject, String sentence, @Nullable String command) {
    return new ClusterProblem(Severity.ERROR, subject, sentence, command);
  }

  public static ClusterProblem warning(String subject, String sentence, @Nullable String command) {
    return new ClusterProblem(Severity.WARNING, subject, sentence, command);
  }
}
