package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The comment in a policy's rule that names the version of the built-in rule that its author has
 * seen. It is no key of the manifest, because members of 0.7.0 reject keys that they do not know.
 */
public final class ReviewMark {
  private static final String PREFIX = "// reviewed against ";
  private static final Pattern MARK = Pattern.compile(PREFIX + "(\\w+)");

  private ReviewMark() {}

  /** Returns the comment for a built-in rule as it is now. */
  public static String of(RuleDescription builtIn) {
    return PREFIX + RuleFingerprint.of(builtIn);
  }

  /** Returns the fingerprints in the marks of a rule. Each review may have added one. */
  public static List<String> fingerprintsIn(RuleDescription own) {
    return MARK.matcher(own.text()).results().map(mark -> mark.group(1)).toList();
  }
}
