package dev.drover.executor;

import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult;
import java.util.concurrent.CompletableFuture;

/** Port: examines on this machine what a resource needs, and changes nothing. */
@FunctionalInterface
public interface Examiner {
  /**
   * Begins an examination, and returns at once.
   *
   * @param isRequested whether an operator waits for the result
   * @return completes on any thread, or never if a file system hangs. If the caller completes it
   *     first, the examination's programs are killed.
   */
  CompletableFuture<ExaminationResult> examine(Examination examination, boolean isRequested);
}
