package dev.drover.format.yaml;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.InputException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a score without effect in a location is accepted, with a warning. */
class IgnoredLocationKeysTest {
  private static final String WHERE = "where: {attribute: rack, is: r1}";
  private static final String RULES = "rules: [{" + WHERE + ", score: 5}]";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "score | " + RULES,
        "score-attribute | " + RULES,
        "score-attribute | on: a, score: 5"
      })
  void ignoredKeyIsOnlyAWarning(String key, String otherKeys) throws InputException {
    String plain = clusterWith(otherKeys);
    String text = clusterWith(key + ": 7, " + otherKeys);

    assertEquals(List.of(key), findIgnoredKeys(text));
    assertEquals(ClusterFileReader.read(plain, "c"), ClusterFileReader.read(text, "c"));
    assertDoesNotThrow(() -> ClusterFileReader.rejectNewMistakes(plain, text, "c"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"on: a, score: 5", WHERE + ", score: 5", WHERE + ", score-attribute: x", RULES})
  void keysWithEffectCauseNoWarning(String keys) throws InputException {
    assertEquals(List.of(), findIgnoredKeys(clusterWith(keys)));
  }

  private static List<String> findIgnoredKeys(String text) throws InputException {
    List<String> inNew = new ArrayList<>();
    List<String> inStored = new ArrayList<>();
    ClusterFileReader.readNew(text, "c", warning -> inNew.add(warning.found().toString()));
    ClusterFileReader.readStored(text, "c", warning -> inStored.add(warning.found().toString()));
    assertEquals(inNew, inStored);
    return inNew;
  }

  private static String clusterWith(String locationKeys) {
    return """
    nodes: [a]
    resources: [{primitive: web, agent: "systemd:web"}]
    constraints: [{locate: web, %s}]
    """
        .formatted(locationKeys);
  }
}
