package dev.drover.rules.compiler;

import org.drools.modelcompiler.util.EvaluationUtil;
import org.jspecify.annotations.Nullable;

/**
 * Compares numbers in compiled rules as Java does. For the methods that it hides, longs above 2^53
 * equal their neighbours, and {@code 0 * -0.5} is less than 0.
 */
public final class ExactComparisons extends EvaluationUtil {
  private ExactComparisons() {}

  /** Whether a value is anything but NaN, which stands for text that is not a number. */
  public static boolean isComparable(@Nullable Object value) {
    return !(value instanceof Double number && number.isNaN());
  }

  public static boolean areNumbersNullSafeEquals(@Nullable Number left, @Nullable Number right) {
    return left instanceof Long && right instanceof Long
        ? left.equals(right)
        : EvaluationUtil.areNumbersNullSafeEquals(left, right);
  }

  public static boolean lessThanNumbers(@Nullable Number left, @Nullable Number right) {
    return left instanceof Long one && right instanceof Long other
        ? one < other
        : left != null && right != null && left.doubleValue() < right.doubleValue();
  }

  public static boolean lessOrEqualNumbers(@Nullable Number left, @Nullable Number right) {
    return lessThanNumbers(left, right) || (left != null && areNumbersNullSafeEquals(left, right));
  }

  public static boolean greaterThanNumbers(@Nullable Number left, @Nullable Number right) {
    return lessThanNumbers(right, left);
  }

  public static boolean greaterOrEqualNumbers(@Nullable Number left, @Nullable Number right) {
    return lessOrEqualNumbers(right, left);
  }
}
