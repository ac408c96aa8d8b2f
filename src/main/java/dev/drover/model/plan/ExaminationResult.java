package dev.drover.model.plan;

import java.util.List;

/**
 * What a node has found in one examination.
 *
 * @param assumption what it could not examine, and why; otherwise empty
 * @param gaveWay whether it has ended early for a real operation, and so says nothing
 */
public record ExaminationResult(List<Defect> defects, String assumption, boolean gaveWay) {
  public static final ExaminationResult PASSED = of(List.of());
  public static final ExaminationResult GAVE_WAY = new ExaminationResult(List.of(), "", true);

  /**
   * One thing that is wrong.
   *
   * @param missingPaths the paths that do not exist, and those to which their symbolic links lead
   * @param notice whether an operator only has to know of it
   */
  public record Defect(String reason, List<String> missingPaths, boolean notice) {
    public static Defect of(String reason) {
      return new Defect(reason, List.of(), false);
    }
  }

  public static ExaminationResult of(List<Defect> defects) {
    return new ExaminationResult(defects, "", false);
  }

  public static ExaminationResult failed(String reason) {
    return of(List.of(Defect.of(reason)));
  }

  public static ExaminationResult assumed(String reason) {
    return new ExaminationResult(List.of(), reason, false);
  }
}
