package dev.drover.rules.compiler;

import dev.drover.format.Prose;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects deep nesting before the parsers of Drools see it. They take two or three times as long
 * for each further level of parentheses, brackets, casts or type arguments.
 */
public final class NestingLimit {
  static final int MAX_LEVELS = 8;

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?<cast>\\(\\s*+[A-Za-z][\\w.]*+(?:<[\\w.,?\\s]*+>)?(?:\\[])?\\s*+\\)(?=\\s*+[\\w$(!~-]))"
              + "|(?<open>[(\\[])|(?<close>[)\\]])"
              + "|(?<type>(?<![\\w$])[A-Z][a-z]\\w*+\\s*+<)|(?<typeEnd>>)"
              + "|(?<operandEnd>[,;&|=<?:+*/])");

  private enum Level {
    BRACKET,
    CAST,
    TYPE_ARGUMENTS
  }

  private NestingLimit() {}

  /**
   * Checks the files of a directory, without parsing them.
   *
   * @throws InvalidRulesException with the first place in each rule that is nested too deeply
   */
  public static void check(RuleFolder folder) {
    List<RuleProblem> problems = new ArrayList<>();
    folder.files().forEach(file -> checkFile(file, problems));
    InvalidRulesException.throwIfAny(problems);
  }

  private static void checkFile(RuleFile file, List<RuleProblem> problems) {
    RuleSourceText source = new RuleSourceText(file.text());
    // Each rule is checked alone, so that a missing parenthesis does not affect the next ones.
    for (int start = 0; start < file.text().length(); ) {
      int next = source.startOfRule(start + 1);
      int end = next < 0 ? file.text().length() : next;
      int offset = findExcess(source.code(), start, end);
      if (offset >= 0) {
        problems.add(
            new RuleProblem(
                file.displayPath(),
                source.line(offset),
                source.column(offset),
                null,
                new Prose("more than " + MAX_LEVELS + " levels of nesting"),
                "at most "
                    + MAX_LEVELS
                    + " levels of parentheses, brackets, casts and type arguments",
                "remove needless parentheses, or bind a part to a variable; each level multiplies the time to compile"));
      }
      start = end;
    }
  }

  /** Returns the offset at which a level beyond the limit begins; -1 if there is none. */
  private static int findExcess(String code, int start, int end) {
    Deque<Level> levels = new ArrayDeque<>();
    for (Matcher token = TOKEN.matcher(code).region(start, end); token.find(); ) {
      if (token.group("cast") != null) {
        if (!followsName(code, token.start())) {
          levels.push(Level.CAST);
        }
      } else if (token.group("open") != null) {
        levels.push(Level.BRACKET);
      } else if (token.group("type") != null) {
        levels.push(Level.TYPE_ARGUMENTS);
      } else if (token.group("close") != null) {
        closeBracket(levels);
      } else if (token.group("typeEnd") != null && levels.peek() == Level.TYPE_ARGUMENTS) {
        levels.pop();
      } else {
        closeCasts(levels);
      }
      if (levels.size() > MAX_LEVELS) {
        return token.start();
      }
    }
    return -1;
  }

  /** Tells a pattern or call with one name, such as {@code Node(online)}, from a cast. */
  private static boolean followsName(String code, int offset) {
    int at = offset - 1;
    while (at >= 0 && Character.isWhitespace(code.charAt(at))) {
      at--;
    }
    return at >= 0 && Character.isJavaIdentifierPart(code.charAt(at));
  }

  private static void closeBracket(Deque<Level> levels) {
    while (!levels.isEmpty() && levels.peek() != Level.BRACKET) {
      levels.pop();
    }
    levels.poll();
  }

  private static void closeCasts(Deque<Level> levels) {
    while (levels.peek() == Level.CAST) {
      levels.pop();
    }
  }
}
