package dev.drover.rules.source;

import java.util.List;
import java.util.stream.Stream;

/** Names the stages of a decision. Each is a directory of rule files. */
public final class StageNames {
  public static final String ASSESS = "1-assess";
  public static final String FENCE = "2-fence";
  public static final String SCORE = "3-score";
  public static final String PLACE = "4-place";
  public static final String ACT = "5-act";
  public static final String ORDER = "6-order";
  public static final String EXECUTE = "7-execute";

  /** The stages of a decision, in the order in which their rules run. */
  public static final List<String> ALL = List.of(ASSESS, FENCE, SCORE, PLACE, ACT, ORDER, EXECUTE);

  /** The checks of {@code cluster verify}, which are no part of a decision. */
  public static final String VERIFY = "8-verify";

  /** The rules that find the problems of {@code status}, which are no part of a decision either. */
  public static final String DIAGNOSE = "9-diagnose";

  /** The stages of a decision, followed by those that only report. */
  public static final List<String> WITH_CHECKS =
      Stream.concat(ALL.stream(), Stream.of(VERIFY, DIAGNOSE)).toList();

  private StageNames() {}

  /** Returns the position of a stage. The first two run alternately, so they count as one. */
  public static int moment(String stage) {
    return Math.max(WITH_CHECKS.indexOf(FENCE), WITH_CHECKS.indexOf(stage));
  }

  /** Whether the rules of a stage have no effect on a decision. */
  public static boolean onlyReports(String stage) {
    return stage.equals(VERIFY) || stage.equals(DIAGNOSE);
  }
}
