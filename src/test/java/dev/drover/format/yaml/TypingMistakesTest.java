package dev.drover.format.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that usual mistakes in cluster files are reported with their place and cause. */
class TypingMistakesTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      resources:
        - primitive: web
          agent: systemd:nginx
          %s
        - {primitive: db, agent: "systemd:postgresql"}
      constraints:
        - {locate: db, on: a, score: 50}
        %s
      """;

  private static String mistakes(String text) {
    String message =
        assertThrows(InputException.class, () -> ClusterFileReader.read(text, "c")).getMessage();
    return message.replace(System.lineSeparator(), " ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "operations: {monitor: 0} | c:5:27: found `0`, expected an interval above 0, such as 10s, because the resource is not monitored otherwise",
        "operations: {monitor: -10s} | c:5:27: found `-10s`, expected an interval: a duration such as 30s, 5min or PT1H",
        "operations: {monitor: {timeout: 20s}} | c:5:27: found a monitor without `interval`, expected that key hint: use `interval: 0` to set the options of a probe",
        "operations: {start: {timeout: -5s}} | c:5:35: found `-5s`, expected a duration such as 30s, 5min or PT1H for timeout",
        "operations: {start: {timeout: 1 min}} | c:5:35: found `1 min`, expected a duration such as 30s, 5min or PT1H for timeout hint: did you mean `60s`?",
        "operations: {start: {timeout: 1h30}} | c:5:35: found `1h30`, expected a duration such as 30s, 5min or PT1H for timeout",
        "operations: [{operation: monitor, interval: 60s}, {operation: monitor, interval: 1min}] | c:5:55: found `monitor` again with the interval 1min, expected another interval than on line 5, because only the first one is used",
        "operations: [{operation: monitor, interval: 60s}, {operation: monitor, interval: 60s}] | c:5:17: found monitor with interval 60s twice, expected each operation once with the same interval",
        "operations: {monitor: -10foo} | c:5:27: found `-10foo`, expected an interval: a duration such as 30s, 5min or PT1H",
        "operations: {<<: {monitor: 10s}} | c:5:18: found `<<`, expected other keys, because maps are not merged hint: use an alias for the whole map, such as `operations: *name`, or repeat the keys",
        "parameters: {ip: 192,0,2,1} | c:5:26: found `0`, expected a key and its value, such as `0: 1` hint: if the comma before it is part of a value, put that value in quotes",
        "parameters: {ip: 192.0.2.1\u00a0} | c:5:22: found a no-break space at the beginning or end of a text, expected an ordinary space, or quotes around the text",
        "options: {ip: 192.0.2.1} | c:5:15: found `ip`, expected the name of an option (resource) hint: move agent parameters under `parameters`",
        "options: {on-fail: stop} | c:5:15: found `on-fail`, expected the name of an option (resource) hint: set it on an operation, under `operations`",
        "options: {stickiness: 5} | c:5:15: found `stickiness`, expected the name of an option (resource) hint: did you mean `resource-stickiness`?",
        "options: {retry-after: 5s} | c:5:15: found `retry-after`, expected the name of an option (resource) hint: did you mean `x-drover-retry-after`?",
        "params: {ip: 192.0.2.1} | c:5:5: found `params`, expected one of primitive, agent, template, options, parameters, utilization, operations, checks, roles in a primitive hint: did you mean `parameters`?",
      })
  void reportsMistakesInResources(String line, String expected) {
    assertEquals(expected, mistakes(CLUSTER.formatted(line, "")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{locate: web, on: a, score: abc} | c:9:33: found `abc`, expected a score: an integer, INFINITY or -INFINITY",
        "{order: web then db} | c:9:13: found `web then db`, expected a list of two actions, such as [start db, start web]",
        "{order: [strat db, web]} | c:9:14: found `strat`, expected one of start, stop, promote, demote hint: did you mean `start`?",
        "{locate: web, where: {date: {during: {hours: 25-30}}}, score: 1} | c:9:50: found `25-30`, expected hours from 0 to 23",
        "{locate: web, where: {date: {during: {hours: 22-6}}}, score: 1} | c:9:50: found `22-6`, expected the lower number first; two conditions of `any` can join two ranges",
        "{locate: web, where: {date: {after: 2026-02-30}}, score: 1} | c:9:41: found `2026-02-30`, expected a valid date, such as 2026-01-31T12:00:00Z",
      })
  void reportsMistakesInConstraints(String constraint, String expected) {
    assertEquals(expected, mistakes(CLUSTER.formatted("", "- " + constraint)));
  }

  @Test
  void reportsMembersThatAreOnlyNamed() {
    assertEquals(
        "c:4:15: found `web`, expected a resource such as {primitive: web, agent: systemd:nginx}"
            + " hint: define the resource here, instead of naming it",
        mistakes(
            "nodes: [a]\nresources:\n  - group: g\n    members: [web]\n  - {primitive: web, agent: 'systemd:x'}"));
  }

  @Test
  void namesTheConstraintsOfCircularOrders() {
    String orders =
        """
        - {order: [web, db]}
          - {order: [db, mail]}
          - {order: [mail, web], id: last}\
        """;
    String text = CLUSTER.formatted("", orders);
    assertEquals(
        "c:12:5: found the order `web → db → mail → web`, expected no cycle, because nothing in it can start: remove or change one of `web-then-db` (line 10), `db-then-mail` (line 11),"
            + " `last` (line 12)",
        mistakes(
            text.replace(
                "constraints:", "  - {primitive: mail, agent: 'systemd:postfix'}\nconstraints:")));
  }

  @Test
  void acceptsBooleansInEverySpelling() throws InputException {
    String text = CLUSTER.formatted("options: {is-managed: False}", "");
    assertEquals(
        "False",
        ClusterFileReader.read(text, "c")
            .configuration()
            .resources()
            .get(0)
            .meta()
            .get(0)
            .values()
            .get("is-managed"));
  }

  @Test
  void opensStoredTextWithWarnings() throws InputException {
    String text = CLUSTER.formatted("operations: {monitor: -10s}", "- {order: [web, web]}");
    List<String> warnings = new ArrayList<>();
    ClusterFileReader.readStored(text, "c", warning -> warnings.add(warning.found().toString()));
    assertEquals(List.of("-10s", "the order `web → web`"), warnings);
    assertThrows(
        InputException.class, () -> ClusterFileReader.readStored("nodes: []", "c", w -> {}));
  }

  /** The first release accepted and stored such a text. */
  @Test
  void editsStoredTextWithNoBreakSpace() throws InputException {
    String text = CLUSTER.formatted("parameters: {ip: 192.0.2.1\u00a0}", "");
    assertEquals(
        text.replace("nodes: [a, b]", "nodes: [a]"),
        YamlEditor.edit(
            text,
            "c",
            root ->
                YamlNodes.with(
                    (YamlNode.Mapping) root,
                    "nodes",
                    YamlNodes.list(List.of(YamlNodes.text("a"))))));
  }

  @Test
  void rejectsOnlyNewMistakesOfAChange() throws InputException {
    String before = CLUSTER.formatted("operations: {monitor: -10s}", "");
    ClusterFileReader.rejectNewMistakes(before, "# a comment\n" + before, "c");
    String after = CLUSTER.formatted("operations: {monitor: -10s}", "- {order: [web, web]}");
    InputException invalid =
        assertThrows(
            InputException.class, () -> ClusterFileReader.rejectNewMistakes(before, after, "c"));
    assertEquals(1, invalid.problems().size());
    assertTrue(invalid.getMessage().contains("web → web"), invalid.getMessage());
  }
}
