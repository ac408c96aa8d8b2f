package dev.drover.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonScannerTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a": [1, [2], {"b": "é\\"]"}]} | /a/2/b | é"]
          {"a\\/b": false}                | /a~1b  | false
          {"x": "a", "y": {"a": 1}}       | /a     |
          {"a": 1.50, "a": 2}             | /a     | 1.50
          {"a": null}                     | /a     |
          {"a": {}}                       | /a     |
          {"a": 12                        | /a     |
          {"a": 12x}                      | /a     |
          <p>{"a": 1}</p>                 | /a     |
          """)
  void findsAValueHoweverTheTextIsSplit(String json, String pointer, String expected) {
    JsonScanner scanner = new JsonScanner(List.of(pointer));
    for (byte each : json.getBytes(StandardCharsets.UTF_8)) {
      scanner.read(ByteBuffer.wrap(new byte[] {each}));
    }

    for (String text : List.of(json, scanner.toExtract().orElse(""))) {
      assertThat(JsonValues.find(text, pointer).orElse(null)).isEqualTo(expected);
    }
  }
}
