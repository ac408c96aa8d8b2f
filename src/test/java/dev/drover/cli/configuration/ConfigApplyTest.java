package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.change.ConfigurationCheckpoints;
import dev.drover.change.ShownConfiguration;
import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.daemon.TestScripts;
import dev.drover.daemon.simulation.CommandCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies configurations to a running cluster, and asks it about its agents. The cluster has a name
 * of its own, because checkpoints are kept by that name.
 */
class ConfigApplyTest {
  private static final String WAIT = "--wait=1min";

  private static final String CONFIGURATION =
      TestScripts.TWO_NODE_CONFIGURATION.replace("cluster: ring", "cluster: lamps");
  private static final String LAMP =
      """
      #!/bin/sh
      [ "$1" = meta-data ] || exit 7
      cat <<'END'
      <resource-agent name="lamp"><version>1.1</version>
        <longdesc lang="en">Switches a lamp
      on and off.</longdesc><shortdesc lang="en">A lamp</shortdesc>
        <parameters>
          <parameter name="color" required="1"><longdesc lang="en">The color of its light</longdesc>
            <content type="string"/></parameter>
          <parameter name="power"><longdesc lang="en">In watts</longdesc>
            <content type="integer" default="60"/></parameter>
        </parameters>
        <actions><action name="monitor"/></actions></resource-agent>
      END
      """;

  @TempDir private Path folder;
  private CommandCluster cluster;
  private ConfigurationCheckpoints checkpoints;
  private final StringWriter out = new StringWriter();

  @BeforeEach
  void start(TestInfo test) throws Exception {
    cluster = new CommandCluster("lamps", folder, "a", "b", CommandCluster.WORKER);
    TestScripts.write(folder, "ocf/resource.d/test/lamp", LAMP);
    cluster.start();
    if (!test.getTags().contains("unconfigured")) {
      try (CommandSession session = client().open()) {
        Map<String, String> file = Map.of("name", "c.yaml", "text", CONFIGURATION);
        assertEquals(0, session.sendRaw("config-apply", file).exitCode(), cluster::log);
      }
    }
    checkpoints = ConfigurationCheckpoints.of("lamps", System.getenv());
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
    assertEquals(List.of(), cluster.unexpectedErrors());
  }

  private String takeOutput() {
    String text = out.toString();
    out.getBuffer().setLength(0);
    return text;
  }

  private CommandClient client() {
    return cluster.client("ann");
  }

  private ShownConfiguration show() throws Exception {
    try (CommandSession session = client().open()) {
      return ShownConfiguration.read(session);
    }
  }

  /** Applies a text, and returns the exit code and the output. */
  private String apply(String text, String... options) throws Exception {
    Files.writeString(folder.resolve("c.yaml"), text);
    return config("apply", options);
  }

  private String config(String command, String... options) throws Exception {
    Path site = folder.resolve("ann.yaml");
    Stream<String> words =
        Stream.of("config", command, "--site=" + site, folder.resolve("c.yaml").toString());
    return drover(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
  }

  private String drover(String... arguments) {
    PrintWriter writer = new PrintWriter(out);
    return cluster.run(writer, writer, arguments) + " " + takeOutput();
  }

  @Test
  void showsAProtectionThatIsAbsent() throws Exception {
    String unread = "`x-wait-after-fencing` has no effect, because no rule reads it";
    String misspelt = "did you mean `x-drover-refuse-foreign-starts`?";
    assertThat(
            apply(
                CONFIGURATION.replace(
                    "operations:", "options: {x-wait-after-fencing: 2min}\n    operations:"),
                "--force"))
        .startsWith("0 ")
        .contains(unread, "policy wait-after-fencing");
    assertThat(
            cluster.run(
                "ann",
                List.of(
                    "resource", "meta", "web", "x-drover-refuse-foreign-start=true", "--force")))
        .contains(misspelt)
        .doesNotContain(unread);
    assertThat(statusInOneLine()).contains(unread, misspelt);

    assertThat(
            cluster.run(
                "ann", List.of("resource", "meta", "web", "x-suppress-protection-absent=a trial")))
        .startsWith("0");
    assertThat(statusInOneLine()).doesNotContain(unread, misspelt);
  }

  private String statusInOneLine() {
    return cluster.run("ann", List.of("status")).replaceAll("\\s+", " ");
  }

  @Test
  void keepsChangesOfOthers() throws Exception {
    ShownConfiguration first = show();
    String marked = ShownConfiguration.withMark(first.text(), first.mark());
    String applied = apply(marked.replace("score: 50", "score: 60"));
    assertTrue(applied.startsWith("0 "), applied);
    assertTrue(applied.contains("~ constraints / web a / score: 50 -> 60"), applied);

    Path file = folder.resolve("c.yaml");
    assertThat(Files.readString(file)).as("the mark is new").contains("# state " + show().mark());
    assertTrue(config("apply").startsWith("0 The configuration does not change."));

    String other = marked.replace("monitor: 1s", "monitor: 2s");
    String rejected = apply(other);
    assertTrue(
        rejected.startsWith("1 error: c.yaml was read at the state " + first.mark()), rejected);
    assertTrue(rejected.contains("score: 50 -> 60"), rejected);

    String merged = apply(other, "--merge");
    assertTrue(merged.startsWith("0 "), merged);
    assertTrue(
        merged.contains("warning: c.yaml does not contain the merged changes of others"), merged);
    String present = show().text();
    assertTrue(present.contains("score: 60") && present.contains("monitor: 2s"), present);

    String conflict = apply(marked.replace("score: 50", "score: 70"), "--merge");
    assertTrue(conflict.contains("constraints / web a / score"), conflict);
    assertEquals(present, show().text());

    assertTrue(apply(checkpoints.find(first.mark()).orElseThrow().read().text()).startsWith("0 "));
    assertEquals(first.text(), show().text());
  }

  @Test
  void guardsAgainstWrongAndTruncatedFiles() throws Exception {
    String text = CONFIGURATION;
    assertThat(apply(text.replace("monitor: 1s", "monitor: 2s"), "--safe", WAIT))
        .startsWith("0 ")
        .contains("web runs on a");
    assertThat(config("diff", "--exit-code")).isEqualTo("0 There is no difference.\n");
    String before = show().text();

    assertThat(apply(text.substring(0, text.indexOf("resources:")), "--safe", "--output-as=json"))
        .startsWith("1 ")
        .contains("\"applied\" : false", "\"changed\" : true")
        .containsPattern("\"disturbed\" : .*\"web\"");
    assertThat(config("diff", "--exit-code")).startsWith("1 ");
    assertThat(config("diff")).startsWith("0 ");

    String other = text.replace("cluster: lamps", "cluster: staging");
    assertThat(apply(other))
        .startsWith("1 error: c.yaml is for the cluster `staging`, but this is `lamps`");
    assertEquals(before, show().text());
    assertThat(apply(other, "--force")).startsWith("0 ");
    assertThat(apply(other.replace("score: 50", "score: 60"))).startsWith("0 ");
  }

  @Test
  void checksParametersWithTheMetadataOfAgents() throws Exception {
    String lamp =
        CONFIGURATION.replace(
            "constraints:",
            "  - primitive: lamp\n    agent: ocf:test:lamp\n    parameters: {colour: red}\nconstraints:");
    String rejected = apply(lamp);
    assertTrue(
        rejected.contains("c.yaml:12:18: lamp: ocf:test:lamp has no parameter colour"), rejected);
    assertTrue(rejected.contains("hint: did you mean `color`?"), rejected);
    assertEquals(CONFIGURATION, show().text());
    assertTrue(apply(lamp, "--force").startsWith("0 "));

    Path site = folder.resolve("ann.yaml");
    String options = "--site=" + site;
    assertEquals(
        "0 ocf:test:lamp\nocf:test:service\n", drover("resource", "agents", "ocf:test", options));
    assertEquals(
        """
        0 ocf:test:lamp: A lamp

        Switches a lamp on and off.

        Parameters:
          color (required, string)
              The color of its light
          power (integer, default: 60)
              In watts
        """,
        drover("resource", "describe", "lamp", options));
    String device = drover("stonith", "describe", "fence_ring", options, "--output-as=json");
    assertTrue(device.contains("\"name\" : \"pcmk_host_list\""), device);
    assertTrue(device.contains("\"name\" : \"port\""), device);
    assertTrue(!device.contains("\"name\" : \"action\""), device);
  }

  private String live(String command) {
    return drover((command + " --site=" + folder.resolve("ann.yaml")).split(" "));
  }

  private JsonNode json(String command) throws Exception {
    String result = live(command + " --output-as=json");
    assertThat(result).startsWith("0 {");
    return new ObjectMapper().readTree(result.substring(2));
  }

  @Test
  void listsFieldsAsJson() throws Exception {
    String text = CONFIGURATION;
    assertThat(apply(text, WAIT)).startsWith("0 ");
    live("attribute set a rack r1");
    live("attribute set --transient a rack r2");
    live("attribute set a password abc");
    JsonNode attributes = json("attribute show a");
    assertEquals("r1", attributes.at("/permanent/rack").asText());
    assertEquals("r2", attributes.at("/transient/rack").asText());
    assertEquals("***", attributes.at("/permanent/password").asText());

    JsonNode quorum = json("quorum status");
    assertTrue(quorum.get("quorate").asBoolean());
    assertEquals(2, quorum.at("/votes/expected").asInt());
    assertEquals("{\"format\":1,\"fencing\":[]}", json("stonith history").toString());
    JsonNode nodes = json("cluster node list");
    assertThat(nodes.findValuesAsText("role")).containsExactly("member", "member", "agent");
    assertThat(nodes.at("/nodes/0/addresses/0").asText()).isEqualTo("10.0.0.1:7800");

    assertThat(live("resource refresh web")).startsWith("0 ");
    assertThat(live("events --output-as=json"))
        .contains("is `r1`\",\"operator\":\"ann\"", "by ann\",\"operator\":\"ann\"")
        .contains("start succeeded\",\"nodes\"");

    String color = "red".repeat(100);
    Path file = Files.writeString(folder.resolve("c.yaml"), withLamp(color, "hunter22"));
    JsonNode diff = json("config diff " + file);
    assertTrue(diff.get("changed").asBoolean());
    assertEquals("[\"resources\",\"lamp\"]", diff.at("/changes/0/path").toString());
    assertEquals(color, diff.at("/changes/0/after/parameters/color").asText());
    assertEquals("***", diff.at("/changes/0/after/parameters/password").asText());
    assertTrue(diff.at("/changes/0/before").isMissingNode());
  }

  private static String withLamp(String color, String password) {
    String lamp =
        "  - {primitive: lamp, agent: 'ocf:test:lamp', parameters: {color: %s, password: '%s'}}\n";
    return CONFIGURATION.replace("constraints:", lamp.formatted(color, password) + "constraints:");
  }

  @Test
  void reportsAMissingSecretFile() throws Exception {
    Path secret = folder.resolve("secret");
    assertThat(apply(withLamp("red", "secret-file:" + secret), "--force"))
        .containsOnlyOnce("lamp: the file for `password` is missing or invalid on a, b");
    assertThat(live("cluster verify")).contains("secret-file-missing");
    Files.writeString(secret, "hunter22\n");
    assertThat(live("cluster verify")).doesNotContain("secret-file-missing", "hunter22");
  }

  @Test
  void servesScripts() throws Exception {
    String text = CONFIGURATION;
    assertThat(apply(text, WAIT)).startsWith("0 ");
    assertThat(live("attribute set a rack r1")).startsWith("0 done");
    assertThat(live("attribute set a rack r1 --output-as json"))
        .isEqualTo(
            "0 {\"format\":1,\"exitCode\":0,\"output\":[\"nothing to change\"],\"errors\":[]}\n");
    assertThat(live("attribute set a rack r2")).startsWith("0 done");
    assertThat(live("attribute show x --output-as=json"))
        .contains("\"exitCode\":65", "\"errors\":[\"`x` is not a node");
    assertThat(live("status --output-as=json --ful")).contains("\"errors\":[\"unknown option");
    assertThat(live("events web --output-as=json"))
        .contains("\"nodes\":[\"a\"],\"resources\":[\"web\"]")
        .doesNotContain("exitCode");
    assertThat(live("resource meta web resource-stickyness=5"))
        .contains("error: the configuration: found");
    assertThat(live("resource move web b --for 7200 " + WAIT)).contains("expires after 7200s");
    assertThat(live("history web wbe"))
        .contains("move web from a to b: an operator's command", "did you mean `web`?");
    assertThat(apply(text.substring(0, text.indexOf("resources:")), "--dry-run", "--force"))
        .contains("due to removal from the configuration");
  }

  @Test
  @Tag("unconfigured")
  void firstFileListsItsAdditions() throws Exception {
    String text =
        CONFIGURATION.replace(
            "constraints:",
            "  - {primitive: lamp, agent: \"ocf:test:lamp\", parameters: {password: hunter22}}\nconstraints:");
    assertThat(apply(text, "--force", "--output-as=json"))
        .startsWith("0 ")
        .containsPattern("(?s)\"changes\" : .*\"after\" : .*ocf:test:lamp")
        .doesNotContain("\"before\"", "hunter22");
  }
}
