package dev.drover.format.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.drover.format.InputException;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.transport.peer.SiteFileReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the published schemas and the readers accept and reject the same files. */
class SchemaTest {
  private static final Path FOLDER = Path.of("docs/schema");
  private static final String BASE = "https://example.org/";
  private static final SchemaRegistry REGISTRY =
      SchemaRegistry.withDefaultDialect(
          SpecificationVersion.DRAFT_2020_12, builder -> builder.schemas(SchemaTest::schemaText));
  private static final Schema CLUSTER =
      REGISTRY.getSchema(SchemaLocation.of(BASE + "cluster.schema.json"));
  private static final Schema SCENARIO =
      REGISTRY.getSchema(SchemaLocation.of(BASE + "scenario.schema.json"));
  private static final Schema SITE =
      REGISTRY.getSchema(SchemaLocation.of(BASE + "site.schema.json"));
  private static final YAMLMapper YAML = new YAMLMapper();

  private static String schemaText(String iri) {
    try {
      return iri.startsWith(BASE)
          ? Files.readString(FOLDER.resolve(iri.substring(BASE.length())))
          : null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> schemaErrors(String text) throws IOException {
    JsonNode node = YAML.readTree(text);
    Schema schema = node.has("scenario") || node.has("steps") ? SCENARIO : CLUSTER;
    return schemaErrors(schema, node);
  }

  private static List<String> schemaErrors(Schema schema, JsonNode node) {
    return schema.validate(node).stream()
        .map(error -> error.getInstanceLocation() + " " + error)
        .toList();
  }

  private static List<String> readerProblems(String text, Path folder) {
    try {
      if (ScenarioReader.isScenario(text, "x")) {
        ScenarioReader.read(text, "x", folder);
      } else {
        ClusterFileReader.read(text, "x");
      }
      return List.of();
    } catch (InputException e) {
      return e.problems().stream().map(Object::toString).toList();
    }
  }

  static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("scenarios"))) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void everyScenarioFileMatchesItsSchema(Path file) throws IOException {
    String text = Files.readString(file);
    String kind = file.endsWith("cluster.yaml") ? "cluster" : "scenario";
    String first = text.lines().findFirst().orElse("");
    assertEquals(
        "# yaml-language-server: $schema=../../docs/schema/" + kind + ".schema.json", first);
    assertEquals(List.of(), schemaErrors(text));
    assertEquals(List.of(), readerProblems(text, file.getParent()));
  }

  private static final String WEB = "resources: [{primitive: web, agent: 'systemd:nginx'%s}]\n";

  static List<String> validFiles() {
    return List.of(
        "nodes: a",
        "nodes: {a: , b: {state: lost, attributes: {standby: true, rack: 1}, utilization: {cpu: 4}}}",
        "nodes: [a]\noptions: [{when: {attribute: x, is: y}, score: 2, values: {maintenance-mode: yes}}]",
        "nodes: [a]\n"
            + WEB.formatted(", operations: {monitor: 10, start: {timeout: 1min, on-fail: block}}"),
        "nodes: [a]\n"
            + WEB.formatted(", operations: [{operation: monitor, interval: 10s, role: Stopped}]"),
        "nodes: [a]\n"
            + WEB.formatted("")
            + "constraints: [{locate: web, on: a, score: -INFINITY}]",
        "nodes: [a]\n"
            + WEB.formatted("")
            + "constraints: [{locate: web, where: {date: {after: 2026-01-31}}, score: 1}]",
        "nodes: [a]\n"
            + WEB.formatted("")
            + "constraints: [{order: [stop web, web], kind: Optional}]",
        "nodes: [a]\n" + WEB.formatted("") + "constraints: [{ticket: T, sets: [[web]]}]",
        "nodes: [a]\ntemplates: [{template: t, agent: 'lsb:x'}]\nresources: [{primitive: p, template: t}]",
        "nodes: [a]\nresources: [{clone: c, options: {clone-max: 2}, of: {primitive: p, agent: 'ocf:x:y'}}]",
        "nodes: [a]\nalerts: [{alert: x, path: /x}, {alert: y, path: /y, options: {timeout: 5s}, parameters: {a: 1}, select: nodes, recipients: z}]",
        "nodes: [a]\nalerts: [{alert: x, path: /x, select: [attributes], attributes: load, recipients: [a, {recipient: b, options: {enabled: false}}]}]");
  }

  @ParameterizedTest
  @MethodSource("validFiles")
  void readerAndSchemaAcceptValidFiles(String text) throws IOException {
    assertEquals(List.of(), schemaErrors(text));
    assertEquals(List.of(), readerProblems(text, Path.of("")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-inf",
        "inf",
        "+Inf",
        "-Infinity",
        "+INFINITY",
        "RED",
        "Yellow",
        "green",
        "1.5",
        "'-1.5'",
        "'+7'",
        "' 7 '",
        "10000000000",
        "'-10000000000'",
        "-red",
        "infinit",
        "'.5'",
        "high",
        "''"
      })
  void readerAndSchemaAgreeOnScores(String score) throws IOException {
    String text =
        "nodes: [a]\n"
            + WEB.formatted("")
            + "constraints: [{locate: web, on: a, score: %s}]".formatted(score);
    assertEquals(readerProblems(text, Path.of("")).isEmpty(), schemaErrors(text).isEmpty());
  }

  static List<String> invalidFiles() {
    return List.of(
        "nodes: []",
        "{}",
        "nodes: [a]\nnode: x",
        "nodes: {a: {stat: lost}}",
        "nodes: {a: {state: gone}}",
        "nodes: ['-a']",
        "nodes: [a]\noptions: {no-quorum-policy: sotp}",
        "nodes: [a]\noptions: {maintenance-mode: perhaps}",
        "nodes: [a]\noptions: {stonith-enable: true}",
        "nodes: [a]\ndefaults: {operation: {timeout: soon}}",
        "nodes: [a]\nresources: [{primitive: p}]",
        "nodes: [a]\nresources: [{primitive: p, agent: nginx}]",
        "nodes: [a]\nresources: [{group: g, members: []}]",
        "nodes: [a]\nresources: [{clone: c}]",
        "nodes: [a]\nresources: [{primitive: f, agent: 'stonith:x', parameters: {pcmk_hostlist: a}}]",
        "nodes: [a]\n" + WEB.formatted(", operations: {start: 10s}"),
        "nodes: [a]\n" + WEB.formatted(", operations: {moniter: 10s}"),
        "nodes: [a]\n" + WEB.formatted("") + "constraints: [{locate: web, on: a}]",
        "nodes: [a]\n" + WEB.formatted("") + "constraints: [{locate: web, score: 1}]",
        "nodes: [a]\n" + WEB.formatted("") + "constraints: [{colocate: web, with: web}]",
        "nodes: [a]\n" + WEB.formatted("") + "constraints: [{order: [web]}]",
        "nodes: [a]\n" + WEB.formatted("") + "constraints: [{order: [web, web], kind: optional}]",
        "nodes: [a]\n"
            + WEB.formatted("")
            + "constraints: [{locate: web, where: {is: x}, score: 1}]",
        "nodes: [a]\n" + WEB.formatted("") + "constraints: [{ticket: T}]",
        "nodes: [a]\nalerts: [{alert: x}]",
        "nodes: [a]\nalerts: [{alert: x, path: bin/x}]",
        "nodes: [a]\nalerts: [{alert: x, path: /x, select: everything}]",
        "nodes: [a]\nalerts: [{alert: x, path: /x, options: {timeuot: 5s}}]",
        "nodes: [a]\nalerts: [{alert: x, path: /x, recipients: [{value: b}]}]",
        "scenario: s\nsteps: [{then: []}]",
        "scenario: s\ncluster: {nodes: [a]}\nsteps: []");
  }

  @ParameterizedTest
  @MethodSource("invalidFiles")
  void readerAndSchemaRejectInvalidFiles(String text) throws IOException {
    assertNotEquals(List.of(), readerProblems(text, Path.of("")));
    assertNotEquals(List.of(), schemaErrors(text));
  }

  private static String scenario(String when, String then) {
    return "scenario: s\ncluster:\n  nodes: [a, b]\n  resources: [{primitive: web, agent: 'systemd:nginx'}]\n"
        + "steps: [{when: ["
        + when
        + "], then: ["
        + then
        + "]}]";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{loses-powr: a}",
        "{standby: a, unstandby: b}",
        "{fails: {resource: web}}",
        "{fails: {resource: web, operation: strat}}",
        "{fails: {resource: web, operation: stop, code: 0}}",
        "{fails: {resource: web, operation: stop, times: 0}}",
        "{quorum: gone}",
        "{network: breaks}",
        "{network: {splits: [[a, b]]}}",
        "{time-passes: soon}",
        "{cluster-options: {no-quorum-policy: halt}}",
        "{resource-options: {resource: web}}",
        "{ticket: {name: T}}",
      })
  void readerAndSchemaRejectInvalidEvents(String event) throws IOException {
    assertNotEquals(List.of(), readerProblems(scenario(event, ""), Path.of("")));
    assertNotEquals(List.of(), schemaErrors(scenario(event, "")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{runs: web}",
        "{runs: web, on: a, as: Promoted}",
        "{runs: web, on: a, role: Primary}",
        "{node: a, is: gone}",
        "{resource: web, is: fine}",
        "{failures: web, on: a}",
        "{happens: begin web}",
        "{happens: start web at a}",
        "{never-together: [web]}",
        "{because: web}",
        "{quorum: yes}",
      })
  void readerAndSchemaRejectInvalidExpectations(String expectation) throws IOException {
    assertNotEquals(List.of(), readerProblems(scenario("", expectation), Path.of("")));
    assertNotEquals(List.of(), schemaErrors(scenario("", expectation)));
  }

  private static List<String> siteProblems(String text) {
    try {
      SiteFileReader.read(text, "site.yaml", Path.of("/etc/drover"));
      return List.of();
    } catch (InputException e) {
      return e.problems().stream().map(Object::toString).toList();
    }
  }

  private static String site(String entries) {
    return "{cluster: shop, node: alice, role: member, " + entries + "}";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "members: {alice: 10.0.0.1}",
        "members: {alice: [a.example, 'fd00::1', '[fd00::2]:7']}",
        "members: {alice: {addresses: 'a:1', replication: 'b:2'}, bob: {addresses: b, witness: yes}}",
        "members: {alice: a}, data: data, tls: {key: my.key}, watchdog: /dev/watchdog",
        "members: {alice: a}, heartbeat: {interval: PT0.1S, missed: 9}, election: {min: 1, max: 2s}",
        "members: {alice: a}, resource-agents: {ocf: x, fence: [a, b], at-once: 100}",
        "members: {alice: a}, resource-agents: {max-concurrent: 1}, grace-periods: {hang: 1s}",
        "members: {alice: a}, patience: {standstill: 1s}",
        "members: {alice: a}, resource-agents: {watch: 0s}",
        "members: {alice: a}, resource-agents: {watch: 10s}",
        "members: {alice: a}, reach: [10.0.0.254], agents: [box1, box2]",
        "members: {alice: a}, metrics: off",
        "members: {alice: a}, metrics: {address: '[::1]:9000'}",
      })
  void readerAndSchemaAcceptValidSites(String entries) throws IOException {
    assertEquals(List.of(), siteProblems(site(entries)));
    assertEquals(List.of(), schemaErrors(SITE, YAML.readTree(site(entries))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node: alice",
        "members: {}",
        "members: [alice]",
        "members: {'-': a}",
        "members: {alice: }",
        "members: {alice: []}",
        "members: {alice: {witness: no}}",
        "members: {alice: 'a:b'}",
        "members: {alice: [a, a]}",
        "members: {alice: {addresses: a, replication: [b]}}",
        "members: {alice: {addresses: a, witnes: true}}",
        "members: {alice: {addresses: a, witness: perhaps}}",
        "members: {alice: a}, heartbeats: {}",
        "members: {alice: a}, heartbeat: {interval: soon}",
        "members: {alice: a}, heartbeat: {missed: 1}",
        "members: {alice: a}, election: {minimum: 1s}",
        "members: {alice: a}, resource-agents: {at-once: 101}",
        "members: {alice: a}, resource-agents: {watch: often}",
        "members: {alice: a}, heartbeat: {watch: 50ms}",
        "members: {alice: a}, tls: {key: []}",
        "members: {alice: a}, data: ",
        "members: {alice: a}, reach: ['a b']",
        "members: {alice: a}, agents: [b, b]",
        "members: {alice: a}, metrics: on",
        "members: {alice: a}, metrics: {port: 9664}",
      })
  void readerAndSchemaRejectInvalidSites(String entries) throws IOException {
    assertNotEquals(List.of(), siteProblems(site(entries)));
    assertNotEquals(List.of(), schemaErrors(SITE, YAML.readTree(site(entries))));
  }
}
