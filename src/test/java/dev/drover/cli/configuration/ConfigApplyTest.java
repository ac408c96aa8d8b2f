package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.change.ConfigurationCheckpoints;
import dev.drover.change.ShownConfiguration;
import dev.drover.cli.Drover;
import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.daemon.TestCluster;
import dev.drover.daemon.TestScripts;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Applies configurations to a running cluster, and asks it about its agents. The cluster has a name
 * of its own, because checkpoints are kept by that name.
 */
@ResourceLock(TestCluster.SECOND_LOCK)
class ConfigApplyTest {
  /** Only ends a test that hangs. On a busy machine, a new process can need minutes. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final String WAIT = "--wait=" + LIMIT.toSeconds() + "s";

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
  private TestCluster cluster;
  private ConfigurationCheckpoints checkpoints;
  private final StringWriter out = new StringWriter();

  @BeforeEach
  void start(TestInfo test) throws Exception {
    cluster =
        new TestCluster("lamps", folder, "a", "b", "agent1")
            .withSlowFailureDetection()
            .withTimeout(LIMIT);
    TestScripts.write(folder, "ocf/resource.d/test/lamp", LAMP);
    cluster.start("a", "b", "agent1");
    if (!test.getTags().contains("unconfigured")) {
      cluster.applyConfiguration(CONFIGURATION);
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
    return new CommandClient(cluster.site("ann", PeerRole.OPERATOR));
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
    Files.writeString(site, SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
    Stream<String> words =
        Stream.of("config", command, "--site=" + site, folder.resolve("c.yaml").toString());
    return drover(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
  }

  private String drover(String... arguments) {
    PrintWriter writer = new PrintWriter(out);
    return Drover.run(writer, writer, arguments) + " " + takeOutput();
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
    Files.writeString(site, SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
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

  private ProcessBuilder process(String command) {
    List<String> words =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Drover.class.getName()));
    words.addAll(List.of((command + " --site=" + folder.resolve("ann.yaml")).split(" ")));
    return new ProcessBuilder(words)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output").toFile());
  }

  private String finish(Process process) throws Exception {
    try {
      assertTrue(process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), cluster::log);
    } finally {
      process.destroyForcibly();
    }
    return process.exitValue() + " " + Files.readString(folder.resolve("output"));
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
    assertThat(nodes.at("/nodes/0/addresses/0").asText()).startsWith("127.");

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
    assertThat(apply(text.substring(0, text.indexOf("resources:")), "--dry-run"))
        .contains("due to removal from the configuration");

    // The stop of this agent lasts until the test deletes a file.
    TestScripts.write(
        folder,
        "ocf/resource.d/test/slow",
        """
        #!/bin/sh
        state="%1$s/slow.$OCF_RESKEY_CRM_meta_on_node"
        case "$1" in
          start) touch "$state" ;;
          stop) touch %1$s/stopping; while [ -e %1$s/stopping ]; do sleep 0.1; done; rm "$state" ;;
          *) [ -e "$state" ] || exit 7 ;;
        esac
        """);
    String slow =
        """
          - primitive: slow
            agent: ocf:test:slow
            operations: [{operation: stop, timeout: %ds}]
        """
            .formatted(LIMIT.toSeconds());
    Path input =
        Files.writeString(
            folder.resolve("input"), text.replace("constraints:", slow + "constraints:"));
    assertThat(
            finish(
                process("config apply --force " + WAIT + " -")
                    .redirectInput(input.toFile())
                    .start()))
        .startsWith("0 ")
        .contains("slow runs on")
        .doesNotContain("interrupted");
    Process restart = process("resource restart slow --force").start();
    try {
      cluster.waitUntil("the stop has begun", () -> Files.exists(folder.resolve("stopping")));
    } finally {
      restart.destroy();
    }
    assertThat(finish(restart))
        .startsWith("143 ")
        .contains("interrupted: slow may stay disabled\nhint: run `drover resource enable slow`");
    Files.delete(folder.resolve("stopping"));
  }

  @Test
  @Tag("unconfigured")
  void firstFileListsItsAdditions() throws Exception {
    cluster.awaitLeader();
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
