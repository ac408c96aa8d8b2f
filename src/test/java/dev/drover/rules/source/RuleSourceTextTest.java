package dev.drover.rules.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the scanning of rules with regular expressions that specify it. */
class RuleSourceTextTest {
  private static final String COMMENT = "/\\*.*?\\*/|//[^\\r\\n]*";
  private static final Pattern TOKEN =
      Pattern.compile(
          RuleSourceText.COMMENT_OR_QUOTED
              + "|[\"'].*|\\d[\\p{L}\\w$.]*|[\\p{L}\\p{Nd}_$]+|(?:(?!"
              + COMMENT
              + ")[-+*/%<>=!&|^:.?])++|[^ \\t\\r\\n]");
  private static final Pattern START_OF_RULE =
      Pattern.compile("(?m)(?:^|\\bend|;)[ \\t]*\\b(rule)\\b");
  private static final Pattern END_OF_RULE = Pattern.compile("(?m)^\\s*end\\b");
  private static final List<String> FRAGMENTS =
      List.of(
          "rule,end,\n,\n,\r, , ,\t,\f,/,*,/*,*/,//,\",',\\,;,.,=,(,$,_,a,1,é,٣,𝒳,😀"
              .split(",", -1));

  @Test
  void scansTheBuiltInRules() {
    RuleFolder.read(Path.of("rules")).files().forEach(file -> compare(file.text(), 0));
  }

  @Test
  void scansRandomText() {
    Random random = new Random(1);
    for (int i = 0; i < 30_000; i++) {
      String text =
          random
              .ints(random.nextInt(25), 0, FRAGMENTS.size())
              .mapToObj(FRAGMENTS::get)
              .collect(Collectors.joining());
      compare(text, random.nextInt(text.length() / 2 + 1));
    }
  }

  private static void compare(String text, int offset) {
    assertEquals(RuleSourceText.tokens(text, TOKEN).toList(), RuleSourceText.tokens(text), text);
    String withoutComments =
        TOKEN
            .matcher(text)
            .replaceAll(
                found -> found.group(1) == null ? "$0" : RuleSourceText.blank(found.group()));
    assertEquals(withoutComments, RuleSourceText.blankComments(text), text);

    RuleSourceText source = new RuleSourceText(text);
    String code =
        RuleSourceText.COMMENT_OR_QUOTED
            .matcher(text)
            .replaceAll(found -> RuleSourceText.blank(found.group()));
    assertEquals(code, source.code(), text);
    Matcher start = START_OF_RULE.matcher(code);
    assertEquals(start.find(offset) ? start.start(1) : -1, source.startOfRule(offset), text);
    Matcher end = END_OF_RULE.matcher(code);
    assertEquals(end.find(offset) ? end.end() : code.length(), source.endOfRule(offset), text);
  }
}
