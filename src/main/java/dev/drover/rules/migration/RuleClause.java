package dev.drover.rules.migration;

import dev.drover.format.Sha256;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleSourceText;
import dev.drover.rules.source.TaskConstants;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stage of a rule, one of its conditions or conclusions, or a keyword between them.
 *
 * @param text as it is written, without comments
 * @param hash the joined hashes of its terms, such as the expressions of a pattern. Layout and the
 *     names of variables do not count.
 */
record RuleClause(String text, String hash) {
  private static final int TERM_HASH_BYTES = 2;
  private static final Pattern TERM_HASH = Pattern.compile(".{" + 2 * TERM_HASH_BYTES + "}");
  private static final Pattern TERM_SEPARATOR = Pattern.compile("[(),;]|&&|\\|\\|");

  /** Finds what opens or closes a clause. A method call behind a parenthesis continues it. */
  private static final Pattern DELIMITER =
      Pattern.compile("\\(|\\)(?:\\s*[.;])?|;|(?<![\\w$.])(?:when|then|end)(?![\\w$])");

  /** Divides a rule into its clauses. Its name is none of them. */
  static List<RuleClause> split(RuleDescription rule) {
    String text = RuleSourceText.blankComments(rule.text());
    String code = new RuleSourceText(rule.text()).code();
    List<RuleClause> clauses = new ArrayList<>();
    clauses.add(of("stage " + rule.stage(), ""));
    int start = -1;
    int depth = 0;
    for (var delimiter : DELIMITER.matcher(code).results().toList()) {
      String found = delimiter.group();
      if (found.equals("(")) {
        depth++;
      } else if (found.startsWith(")")) {
        depth--;
      }
      if (depth <= 0 && !found.endsWith(".")) {
        String clause = text.substring(start < 0 ? delimiter.start() : start, delimiter.end());
        clauses.add(of(clause, Character.isLetter(found.charAt(0)) ? "" : "  "));
        start = delimiter.end();
      }
    }
    return clauses;
  }

  /** Returns the hashes of the terms of a clause. */
  static Stream<String> termsOf(String hash) {
    return TERM_HASH.matcher(hash).results().map(term -> term.group());
  }

  private static RuleClause of(String written, String indent) {
    String text =
        written
            .strip()
            .lines()
            .filter(line -> !line.isBlank())
            .map(String::stripTrailing)
            .collect(Collectors.joining("\n"));
    String code =
        RuleSourceText.tokens(TaskConstants.inline(text)).stream()
            .map(token -> token.startsWith("$") ? "$" : token)
            .collect(Collectors.joining());
    String hash =
        TERM_SEPARATOR
            .splitAsStream(code)
            .filter(term -> !term.isEmpty())
            .map(term -> HexFormat.of().formatHex(Sha256.of(term), 0, TERM_HASH_BYTES))
            .collect(Collectors.joining());
    return new RuleClause(indent + text, hash);
  }
}
