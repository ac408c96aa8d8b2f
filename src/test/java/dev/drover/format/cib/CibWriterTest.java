package dev.drover.format.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.ConditionEvaluator;
import java.io.IOException;
import java.io.Writer;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CibWriterTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void writtenStateReadsBackEqual(long seed) throws Exception {
    RandomStates states = new RandomStates(seed);
    for (int i = 0; i < 25; i++) {
      ClusterState state = states.next();
      assertEquals(state, RoundTrip.of(state));
    }
  }

  private static ClusterState withOption(@Nullable ConditionExpression condition, String value) {
    List<SettingSet> options =
        List.of(new SettingSet("options", Score.ZERO, condition, Map.of("name", value)));
    Configuration configuration =
        new Configuration(
            options, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
            List.of(), List.of(), Map.of(), List.of(), null);
    return new ClusterState(
        configuration, new ReportedClusterStatus(true, null, null, List.of(), List.of()));
  }

  @Test
  void replacesCharactersThatXmlCannotHold() throws Exception {
    ClusterState state = RoundTrip.of(withOption(null, "red\u001b[31m \ud83d\ude00 \ud83d"));
    assertEquals(
        Map.of("name", "red\ufffd[31m \ud83d\ude00 \ufffd"),
        state.configuration().options().get(0).values());
  }

  /** The schema of the file is that of Pacemaker 2.1.5, which ignores options that it lacks. */
  @Test
  void writesOptionNamesThatPacemakerOfThatSchemaKnows() throws Exception {
    String text =
        CibText.of(
            ClusterFileReader.read(
                "nodes: [a]\noptions: {fencing-enabled: false, no-quorum-policy: fence, batch-limit: 3}\n",
                "names"));
    assertTrue(text.contains("name=\"stonith-enabled\" value=\"false\""), text);
    assertTrue(text.contains("name=\"no-quorum-policy\" value=\"suicide\""), text);
    assertTrue(text.contains("name=\"batch-limit\" value=\"3\""), text);
  }

  @Test
  void reportsFullDisk() {
    Writer fullDisk =
        new Writer() {
          @Override
          public void write(char[] text, int from, int length) throws IOException {
            throw new IOException("No space left on device");
          }

          @Override
          public void flush() {}

          @Override
          public void close() {}
        };
    IOException exception =
        assertThrows(IOException.class, () -> CibWriter.write(withOption(null, "1"), fullDisk));
    assertEquals("No space left on device", exception.getMessage());
  }

  @Test
  void conditionsKeepTheirMeaning() throws Exception {
    ConditionExpression never = new ConditionExpression.Any(List.of());
    ConditionExpression leaf =
        new ConditionExpression.AttributeTest("rack", "defined", null, null, "literal");
    ConditionContext context = ConditionContext.atTime(Instant.EPOCH).onNode(Map.of("rack", "1"));
    assertFalse(
        ConditionEvaluator.holds(condition(never), context),
        "a rule without conditions would hold");
    assertTrue(ConditionEvaluator.holds(condition(leaf), context));
    assertEquals(new ConditionExpression.All(List.of(leaf)), condition(leaf));
  }

  private static ConditionExpression condition(ConditionExpression original) throws Exception {
    ConditionExpression read =
        RoundTrip.of(withOption(original, "1")).configuration().options().get(0).condition();
    if (read == null) {
      throw new AssertionError("the condition is lost");
    }
    return read;
  }

  @Test
  void addsIdsToMappingsOfBundles() throws Exception {
    ClusterState state =
        ClusterFileReader.read(
            """
            nodes: [a]
            resources:
              - bundle: box
                container: {image: web}
                ports: [{port: 80}, {port: 443}]
                storage: [{source-dir: /srv, target-dir: /srv}]
            """,
            "bundle");
    ContainerConfig container = RoundTrip.of(state).configuration().resources().get(0).container();
    assertEquals(
        List.of(
            Map.of("id", "box-port-0", "port", "80"), Map.of("id", "box-port-1", "port", "443")),
        container.ports());
    assertEquals("box-storage-0", container.storage().get(0).get("id"));
  }

  @Test
  void makesIdsUnique() throws Exception {
    ClusterState state =
        ClusterFileReader.read(
            """
            nodes: [a]
            templates: [{template: t, agent: "ocf:x:y", options: {priority: 1}}]
            resources:
              - {primitive: one, template: t, operations: {monitor: 10s}}
              - {primitive: two, template: t}
              - {primitive: order-set-1, template: t}
            constraints:
              - {order-sets: [[one, two]]}
              - {colocate-sets: [[one], [two]], score: 10}
            """,
            "twice");
    String original = CibText.of(state);
    List<String> ids =
        Pattern.compile("<(?!resource_ref)[a-z_]+ id=\"([^\"]+)\"")
            .matcher(original.substring(0, original.indexOf("<status")))
            .results()
            .map(found -> found.group(1))
            .toList();
    assertEquals(List.of(), ids.stream().filter(id -> Collections.frequency(ids, id) > 1).toList());
    assertTrue(
        ids.containsAll(List.of("one", "two", "order-set-1", "t", "order-set-1-2")),
        ids.toString());
    assertEquals(
        state.configuration().resources().stream().map(ResourceConfig::id).toList(),
        RoundTrip.of(state).configuration().resources().stream().map(ResourceConfig::id).toList());
  }
}
