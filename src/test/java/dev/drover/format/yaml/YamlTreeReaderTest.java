package dev.drover.format.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlTreeReaderTest {
  private static YamlNode parse(String text) throws InputException {
    return YamlTreeReader.parse(text, new ProblemCollector("test.yaml"));
  }

  @Test
  void readsNodesWithPositions() throws InputException {
    assertEquals(
        new YamlNode.Mapping(
            Map.of(
                "a",
                new YamlNode.Entry(
                    new TextPosition(1, 1),
                    new YamlNode.Sequence(
                        List.of(new YamlNode.Scalar("0x1F", new TextPosition(2, 5))),
                        new TextPosition(2, 3)))),
            new TextPosition(1, 1)),
        parse("a:\n  - 0x1F"));
  }

  @ParameterizedTest
  @CsvSource({
    "~, ''",
    "null, ''",
    "\"null\", null",
    "!!str null, null",
    "!!null x, ''",
    "yes, yes"
  })
  void readsNullAsEmptyText(String text, String value) throws InputException {
    assertEquals(value, ((YamlNode.Scalar) parse(text)).value());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a: [1, 2         | 1:9: found `expected ',' or ']', but got <stream end>`, expected YAML hint: check the list or map that begins on line 1 for a missing comma or closing bracket",
        "a:b: 1\\nc:d       | 2:4: found `could not find expected ':'`, expected YAML",
        "a\\n b: 1          | 2:3: found `mapping values are not allowed here`, expected YAML hint: add a space after a colon above, or quote the value that contains a colon",
        "a:\\n  b: 1\\n\tc: 2 | 3:1: found a tab, expected spaces for indentation",
        "a: x\u0007y        | 1:5: found the control character U+0007, expected text without it",
        "a: \"\\Uffffffff\" | 1:2: found `For input string: \"ffffffff\" under radix 16`, expected YAML",
        "a: 1\\n---\\nb: 2 | 3:1: found a second document, expected one document in a file",
        "a: *x            | 1:4: found `*x`, expected an alias of an anchor above it",
        "a: &x [*x]       | 1:8: found `*x`, expected an alias of an anchor above it",
        "? [1]\\n: 2       | 1:3: found a list, map or alias, expected text as a key",
      })
  void reportsPositionsOfProblems(String text, String problem) {
    InputException exception =
        assertThrows(InputException.class, () -> parse(text.replace("\\n", "\n")));
    assertEquals(
        "test.yaml:" + problem, exception.getMessage().replace(System.lineSeparator(), " "));
  }

  @Test
  void rejectsDeepNesting() {
    InputException exception = assertThrows(InputException.class, () -> parse("[".repeat(5_000)));
    assertEquals(new Prose("more than 40 levels"), exception.problems().get(0).found());
    assertEquals(42, exception.problems().get(0).column());
  }

  @Test
  void aliasRepeatsSingleValue() throws InputException {
    String text = "- &a 10s\n- *a";

    assertEquals("[10s, 10s]", YamlNodes.toLine(parse(text)));
  }

  @Test
  void aliasesCannotMultiplyLongValue() {
    String text = "[&a " + "x".repeat(10_000) + ", *a".repeat(201) + "]";

    InputException exception = assertThrows(InputException.class, () -> parse(text));

    assertEquals(new Prose("more than 2000000 values"), exception.problems().get(0).found());
  }

  @Test
  void valueIsLimitedToTheSizeOfLogEntry() throws InputException {
    String text = "a: 1\nb: " + "x ".repeat(600_000) + "x";

    assertEquals(
        "test.yaml:2:2: found a longer value or comment, expected at most 1048576 characters",
        assertThrows(InputException.class, () -> parse(text)).getMessage());
    assertEquals(new Prose("a map"), parse(text.substring(0, 1 << 20)).displayText());
  }
}
