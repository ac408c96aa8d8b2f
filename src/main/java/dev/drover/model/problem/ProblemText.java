package dev.drover.model.problem;

import dev.drover.model.NaturalOrder;
import java.util.Collection;
import java.util.List;

/** Writes values into the cause of a problem. */
public final class ProblemText {
  private static final int MAX_NAMES = 5;

  private ProblemText() {}

  /** Lists names as in a sentence, such as {@code a, b and c}. Of many names it shows the first. */
  public static String join(List<String> names) {
    int last = names.size() <= MAX_NAMES ? names.size() - 1 : MAX_NAMES - 1;
    if (last < 1) {
      return String.join("", names);
    }
    String end = last == names.size() - 1 ? names.get(last) : (names.size() - last) + " more";
    return String.join(", ", names.subList(0, last)) + " and " + end;
  }

  /** Lists names in their natural order, followed by the words that fit their number. */
  public static String namesWith(Collection<?> names, String singular, String plural) {
    List<String> sorted = names.stream().map(String::valueOf).sorted(NaturalOrder.NAMES).toList();
    return join(sorted) + " " + (sorted.size() == 1 ? singular : plural);
  }
}
