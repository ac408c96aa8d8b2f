package dev.drover.rules.source;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognizes a rule by what it does, whatever its layout is. */
public final class RuleFingerprint {
  private static final int LENGTH = 10;
  private static final Pattern TOKEN =
      Pattern.compile(RuleSourceText.COMMENT_OR_QUOTED + "|[\\w$]+|\\S");

  /** Each rule of a copy is compared with every release, some of them several times. */
  private static final Map<RuleDescription, String> BY_RULE =
      Collections.synchronizedMap(new WeakHashMap<>());

  private RuleFingerprint() {}

  /**
   * Computes a short hash of a rule's stage, conditions and conclusions. Its name, comments, white
   * space, the names of its variables and the spelling of its tasks do not count.
   */
  public static String of(RuleDescription rule) {
    return BY_RULE.computeIfAbsent(rule, RuleFingerprint::compute);
  }

  private static String compute(RuleDescription rule) {
    Map<String, String> variables = new HashMap<>();
    String code =
        RuleSourceText.tokens(TaskConstants.inline(rule.text()), TOKEN)
            .skip(2) // the keyword and the name
            .map(token ->
                token.startsWith("$")
                    ? variables.computeIfAbsent(token, unused -> "$" + variables.size())
                    : token)
            .collect(Collectors.joining(" "));
    return RuleFolder.hash(rule.stage() + " " + code, List.of()).substring(0, LENGTH);
  }
}
