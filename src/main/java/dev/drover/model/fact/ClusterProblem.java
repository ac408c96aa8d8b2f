package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import java.util.Objects;

/**
 * Something is wrong with a running cluster, or would keep a service from failing over.
 *
 * @param id the kind of problem, such as {@code resource-failed}
 * @param severity how bad it is
 * @param subject the name of a node or resource; {@code cluster} if the whole cluster is concerned
 * @param cause what is wrong and its consequence, for people; without advice or a final full stop
 * @param remedy what to do, such as {@code RemedyKind.ASK_WHY.of($name)} or {@code Remedy.NONE}
 */
@ConcludedFact(from = Stage.DIAGNOSE, until = Stage.DIAGNOSE)
public record ClusterProblem(
    String id, Severity severity, String subject, String cause, Remedy remedy) {
  /** The subject of problems that concern the whole cluster. */
  public static final String CLUSTER = "cluster";

  /** Makes a rule that passes null fail, and not the report. */
  public ClusterProblem {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(severity, "severity");
    Objects.requireNonNull(subject, "subject");
    Objects.requireNonNull(cause, "cause");
    Objects.requireNonNull(remedy, "remedy");
  }

  /** Lists how bad a problem is. */
  public enum Severity {
    /** Something does not work now. */
    ERROR,
    /** Everything works, but the next failure may have worse consequences than necessary. */
    WARNING
  }

  /** Creates an error with a built-in {@code ProblemId}. */
  public static ClusterProblem error(ProblemId id, String subject, String cause, Remedy remedy) {
    return new ClusterProblem(id.text(), Severity.ERROR, subject, cause, remedy);
  }

  /** Creates a warning with a built-in {@code ProblemId}. */
  public static ClusterProblem warning(ProblemId id, String subject, String cause, Remedy remedy) {
    return new ClusterProblem(id.text(), Severity.WARNING, subject, cause, remedy);
  }

  /** The cause, followed by the advice. */
  public String sentence() {
    // A cause may end with the message of a compiler or an agent.
    String end = cause.endsWith(".") || cause.endsWith("?") ? " " : ". ";
    return (cause + end + remedy.sentence()).strip();
  }
}
