package dev.drover.model.guard;

import dev.drover.model.status.OperationResult;

/** The reason of a result that has found a running container of a stopped unit. */
public final class StrayContainer {
  private static final String CLAUSE = " is stopped, but its container ";

  private StrayContainer() {}

  public static String describe(String unit, String container) {
    return "`%s`%s`%s` runs".formatted(unit, CLAUSE, container);
  }

  public static boolean isReportedBy(OperationResult result) {
    return result.reason().contains(CLAUSE);
  }
}
