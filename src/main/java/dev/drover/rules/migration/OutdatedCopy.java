package dev.drover.rules.migration;

import dev.drover.format.ChangeMarks;
import dev.drover.rules.source.ReviewMark;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A policy's rule that replaces a built-in rule, which has changed since it was copied. */
public final class OutdatedCopy {
  private static final String UNKNOWN_CLAUSE = "  (a part that your rule does not have either)";

  private final RuleDescription own;
  private final RuleDescription builtIn;

  /** Null if no release has the fingerprint that the copy names. */
  private final @Nullable RuleVersion original;

  OutdatedCopy(RuleDescription own, RuleDescription builtIn, @Nullable RuleVersion original) {
    this.own = own;
    this.builtIn = builtIn;
    this.original = original;
  }

  public RuleDescription own() {
    return own;
  }

  /** Returns the comment by which the author acknowledges the change. */
  public String reviewMark() {
    return ReviewMark.of(builtIn);
  }

  /** Says since when the built-in rule has changed, and shows how, on the following lines. */
  public String describeChange() {
    List<RuleClause> today = RuleClause.split(builtIn);
    String changed = "the built-in rule `%s` has changed since ".formatted(builtIn.name());
    if (original == null || original.clauses().equals(RuleVersion.clausesOf(builtIn))) {
      return changed
          + "your rule was copied or reviewed; only your rule has the lines with `-`, and only the built-in one those with `+`:\n"
          + ChangeMarks.of(textOf(RuleClause.split(own)), textOf(today));
    }
    String evidence =
        ReviewMark.fingerprintsIn(own).isEmpty()
            ? "from which your rule seems to be copied"
            : "whose fingerprint your rule has";
    return changed
        + "%s, %s:\n".formatted(original.release(), evidence)
        + ChangeMarks.of(restoreText(original, today), textOf(today));
  }

  /** Finds the text of each clause of the original in the built-in rule, or else in the copy. */
  private String restoreText(RuleVersion version, List<RuleClause> today) {
    List<RuleClause> unused = new ArrayList<>(today);
    unused.addAll(RuleClause.split(own));
    List<String> texts = new ArrayList<>();
    for (String hash : version.clauses()) {
      Optional<RuleClause> clause =
          unused.stream().filter(each -> each.hash().equals(hash)).findFirst();
      clause.ifPresent(unused::remove);
      texts.add(clause.map(RuleClause::text).orElse(UNKNOWN_CLAUSE));
    }
    return String.join("\n", texts);
  }

  private static String textOf(List<RuleClause> clauses) {
    return clauses.stream().map(RuleClause::text).collect(Collectors.joining("\n"));
  }
}
