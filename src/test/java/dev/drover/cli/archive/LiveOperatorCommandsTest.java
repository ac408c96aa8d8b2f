package dev.drover.cli.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.drover.cli.common.TerminalWriter;
import dev.drover.daemon.TestScripts;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.format.TextArchive;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.SiteFileReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests roles, backups and reports in a running cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LiveOperatorCommandsTest {
  private static final String CONFIGURATION =
      """
      # the old password was secret-comment
      cluster: ring
      nodes:
        a: {attributes: {db_password: secret-attribute}}
      resources:
        - primitive: web
          agent: ocf:test:service
          parameters: {api_token: secret-parameter}
          operations: [{operation: monitor, interval: 10s, parameters: {key: secret-operation}}]
        - primitive: db
          agent: ocf:test:private
          parameters:
            pin: secret-private
            pwd: secret-pwd
            hexadecimal_kg: secret-kg
            url: postgres://u:secret-url@db/shop
          operations: [{operation: monitor, interval: 10s, parameters: {dsn: host=db password=secret-dsn}}]
        - primitive: power
          agent: stonith:fence_ring
          parameters: {pcmk_host_list: "a", passwd: secret-device}
        - bundle: box
          options: {target-role: Stopped}
          container: {engine: podman, image: x, options: "-e PASSWORD=secret-container"}
      alerts:
        - alert: chat
          path: /bin/true
          recipients: ["https://u:secret-recipient@chat.example", "https://chat.example/secret-path"]
      """;

  /** An agent with a private parameter. Its start fails, and it prints other secrets. */
  private static final String AGENT =
      """
      #!/bin/sh
      case "$1" in
        meta-data) echo '<resource-agent name="private"><parameters>
          <parameter name="pin" private="1"/></parameters></resource-agent>' ;;
        start) echo "ocf-exit-reason:no access to $OCF_RESKEY_url with $OCF_RESKEY_pwd" >&2; exit 1 ;;
        monitor) exit 7 ;;
      esac
      """;

  private static final String UNKNOWN_SECRETS = "warning: the report may contain passwords";

  private CommandCluster cluster;
  private Path folder;

  @BeforeAll
  void start(@TempDir Path temporaryFolder) throws Exception {
    folder = temporaryFolder;
    cluster = new CommandCluster("ring", folder, "a");
    TestScripts.write(folder, "ocf/resource.d/test/private", AGENT);
    cluster.addOperator("rita", OperatorRole.READ);
    cluster.addOperator("otto", OperatorRole.OPERATE);
    cluster.start();
    assertRun(
        0,
        "applied",
        "ann",
        "config apply --force " + Files.writeString(folder.resolve("c.yaml"), CONFIGURATION));
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
    assertEquals(List.of(), cluster.unexpectedErrors());
  }

  private String run(String operator, String command) {
    return cluster.run(operator, List.of(command.split(" ")));
  }

  private String assertRun(int exitCode, String expected, String operator, String command) {
    String output = run(operator, command);
    assertTrue(output.startsWith(exitCode + "\n"), command + "\n" + output);
    assertTrue(output.contains(expected), command + "\n" + output);
    return output;
  }

  @Test
  @Order(2)
  void recordingsAreReplayedWithoutSecrets() throws Exception {
    assertRun(0, "start web on a", "rita", "history web");
    assertRun(0, "0 of ", "rita", "policy diff --recorded --check");
    for (String operator : List.of("rita", "otto")) {
      Path state = path(operator + ".xml");
      assertRun(0, "", operator, "simulate --at now --save-output " + state);
      assertEquals(operator.equals("otto"), Files.readString(state).contains("secret-"), operator);
    }
    Path report = path("recordings.tar.gz");
    assertRun(0, "recordings, history.txt", "ann", "cluster report " + report);
    TextArchive.read(report).forEach((name, text) -> assertFalse(hasSecret(text), name));
    assertRun(0, "0 of ", "ann", "policy diff --recorded --check --from " + report);
    assertRun(0, "by a, leader", "ann", "why db --at now " + report);
  }

  @Test
  @Order(1)
  void readerSeesEverythingButPasswords() throws Exception {
    assertRun(0, "", "ann", "attribute set a db_password secret-word");
    for (String command : List.of("status --full", "events", "attribute show a")) {
      String shown = assertRun(0, "db_password", "rita", command);
      assertFalse(shown.contains("secret-"), shown);
    }
    assertRun(0, "", "ann", "attribute set --transient a dsn postgres://u:secret-transient@db");
    cluster.waitUntil(
        "the start has failed",
        () ->
            run("rita", "status --full")
                .contains("no access to postgres://u:***@db/shop with ***"));
    assertRun(0, "<failure op_key=\"db_start_0\"", "rita", "status xml");
    assertRun(64, "`--check` with XML", "rita", "status xml --check");
    for (String command :
        List.of(
            "status --full",
            "status --output-as json",
            "status --output-as=xml",
            "events",
            "attribute show a",
            "why db --full",
            "why a --full",
            "resource config",
            "alert list")) {
      String shown = assertRun(0, "", "rita", command);
      assertFalse(shown.contains("secret-"), shown);
    }
    String configuration = assertRun(0, "api_token: \"***\"", "rita", "config show");
    assertFalse(configuration.contains("secret-"), configuration);
    assertTrue(configuration.contains("postgres://u:***@db/shop"), configuration);
    Path masked = Files.writeString(path("masked.yaml"), configuration.substring("0\n".length()));
    String refusal =
        assertRun(65, "db: found the mask `***` in `pin`", "ann", "config apply --force " + masked);
    assertFalse(refusal.contains("secret-"), refusal);
    Path changed =
        Files.writeString(path("changed.yaml"), CONFIGURATION.replace("secret-", "secret-new-"));
    String difference =
        assertRun(
            0,
            "~ resources / db / parameters / pin: \"***\" -> \"***\"",
            "ann",
            "config diff " + changed);
    assertFalse(difference.contains("secret-"), difference);
    assertRun(65, "a: found the mask", "ann", "attribute set a db_password ***");
    assertRun(0, CONFIGURATION, "otto", "config show");
    assertRun(0, "`db_password` of a is `secret-word`", "ann", "config show");
    for (String command :
        List.of("node standby a", "resource disable web", "resource cleanup web")) {
      assertRun(1, "this command requires the role `operate`", "rita", command);
    }
    for (String command :
        List.of(
            "cluster backup " + path("r.gz"),
            "config apply " + path("c.yaml"),
            "property set batch-limit=3")) {
      assertRun(1, "this command requires the role `administer`", "rita", command);
    }
    assertFalse(Files.exists(path("r.gz")));
  }

  @Test
  @Order(2)
  void operatorDecidesOnlyWhereServicesRun() {
    assertRun(0, "applied", "otto", "resource disable web");
    assertRun(0, "by otto", "ann", "status");
    assertRun(0, "applied", "otto", "resource enable web");
    assertRun(0, "otto", "ann", "events");
    assertRun(0, "done", "otto", "node maintenance a");
    assertRun(0, "done", "otto", "node maintenance --off a");
    String rejected =
        "this command requires the role `administer`, but the certificate of `otto` has";
    assertRun(0, "applied", "otto", "node attribute a rack=r1");
    assertRun(1, rejected, "otto", "node attribute a terminate=true");
    assertRun(1, rejected, "otto", "attribute set a terminate true");
    assertRun(1, rejected, "otto", "property set fencing-enabled=false");
    assertRun(1, rejected, "otto", "resource meta web requires=nothing --force");
    assertRun(1, rejected, "otto", "fence confirm --it-is-off a");
    assertRun(1, rejected, "otto", "policy apply --built-in");
  }

  @Test
  @Order(3)
  void policyWithAnUnknownNameIsRejected() throws Exception {
    Path policy = Files.createDirectories(path("misspelt/3-score")).getParent();
    Files.writeString(policy.resolve("policy.yaml"), "");
    Files.writeString(
        policy.resolve("3-score/own.drl"),
        """
        import dev.drover.model.fact.*;

        rule "The web server avoids hot nodes"
        when
          NodeAttribute(name == "hot", $n : node)
        then
          insertLogical(new AvoidsNode("wbe", $n, "heat"));
        end
        """);
    assertRun(1, "names that the cluster does not know", "ann", "policy apply " + policy);
  }

  @Test
  @Order(3)
  void progressIsPrintedOnlyForPeopleOrOnRequest() {
    for (String command :
        List.of("policy apply --built-in", "config apply --force " + path("c.yaml"))) {
      String[] words = (command + " --dry-run --site " + path("ann.yaml")).split(" ");
      ByteArrayOutputStream terminal = new ByteArrayOutputStream();
      StringWriter output = new StringWriter();

      assertEquals(0, cluster.run(new PrintWriter(output), new TerminalWriter(terminal), words));

      String steps = terminal.toString(StandardCharsets.UTF_8);
      assertTrue(steps.contains("simulating") && steps.endsWith(" ...\n"), steps);
      assertFalse(output.toString().contains("simulating"), output::toString);
      assertFalse(run("ann", command + " --dry-run").contains("simulating"), command);
      assertRun(0, steps.lines().toList().get(0), "ann", command + " --dry-run --progress");
    }
    assertRun(0, "rules on the members ...\n", "ann", "policy apply --built-in --progress");
  }

  @Test
  @Order(3)
  void policyIsAppliedOnlyIfItChanges() throws Exception {
    String apply = "policy apply --if-changed --output-as=json ";
    assertRun(0, "\"changed\" : false,\n  \"applied\" : false", "ann", apply + "--built-in");
    Path policy = Files.createDirectories(path("empty-policy"));
    Files.writeString(policy.resolve("policy.yaml"), "");
    assertRun(
        0, "\"changed\" : true,\n  \"applied\" : false", "ann", apply + "--dry-run " + policy);
    assertRun(0, "\"kind\" : \"built-in\"", "ann", "policy show --output-as=json");
  }

  @Test
  @Order(3)
  void shortCommandsShowOnePartOfTheState() {
    assertRun(0, "with quorum (1 of 1 vote)", "rita", "quorum status");
    assertRun(0, "No node has been fenced.", "rita", "stonith history");
    assertRun(0, "a: works (", "otto", "stonith test power");
    assertRun(1, "expected the name of a fencing device: power", "otto", "stonith test web");
    assertRun(0, "Cluster Summary", "rita", "cluster status");
    assertRun(0, "The configuration is valid", "ann", "cluster verify");
    assertRun(0, "", "ann", "cluster wait 30s");
  }

  @Test
  @Order(3)
  void wordOfAnEarlierEventIsMaskedOnceItIsAPassword() throws Exception {
    assertRun(0, "", "ann", "attribute set --transient a note hidden-later");
    assertRun(0, "", "ann", "attribute set a api_password hidden-later");

    String shown = assertRun(0, "`note` of a", "rita", "events");
    assertFalse(shown.contains("hidden-later"), shown);
    Path report = path("later.tar.gz");
    assertRun(0, "", "ann", "cluster report " + report);
    TextArchive.read(report)
        .forEach((name, text) -> assertFalse(text.contains("hidden-later"), name));
  }

  @Test
  @Order(3)
  void waitRejectsAReaderAtOnce() {
    assertRun(1, "this command requires the role `operate`", "rita", "cluster wait 5s");
    assertRun(0, "", "otto", "cluster wait 30s");
  }

  @Test
  @Order(4)
  void reportOfAReaderWarnsOfUnknownSecrets() {
    String claim = "Passwords and keys are masked";
    String output = assertRun(0, UNKNOWN_SECRETS, "rita", "cluster report " + path("rita.tar.gz"));
    assertFalse(output.contains(claim), output);
    output = assertRun(0, claim, "otto", "cluster report " + path("otto.tar.gz"));
    assertFalse(output.contains(UNKNOWN_SECRETS), output);
  }

  @Test
  @Order(4)
  void backupWarnsOfTheKeyOfTheAuthority() throws Exception {
    String backup = "cluster backup --with-keys ";
    String output = assertRun(0, "Saved", "ann", backup + path("node.tar.gz"));
    assertFalse(output.contains("warning:"), output);

    Files.writeString(Files.createDirectory(path("shop")).resolve("authority.key"), "key");
    String warning = "warning: the backup contains `keys/shop/authority.key`";
    assertRun(0, warning, "ann", backup + path("all.tar.gz"));
    assertTrue(TextArchive.read(path("all.tar.gz")).containsKey("keys/shop/authority.key"));
  }

  /** The built-in rules, which a report contains, name the prefix {@code secret-file:}. */
  private static boolean hasSecret(String text) {
    return text.replace("secret-file", "").contains("secret-");
  }

  /** Searches the bytes of the archive, so that neither a name nor a skipped entry can hide one. */
  @ParameterizedTest
  @ValueSource(strings = {"ann", "otto", "rita"})
  @Order(4)
  void wholeReportOfEachRoleIsMaskedAndPrivate(String operator) throws Exception {
    assertRun(0, "", "ann", "attribute set --transient a api_token secret-of-" + operator);
    Path report = path("whole-" + operator + ".tar.gz");
    assertRun(0, "Saved", operator, "cluster report " + report);

    String archive;
    try (InputStream in = new GZIPInputStream(Files.newInputStream(report))) {
      archive = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    assertThat(archive).contains("api_token", "fence_ring", "/recordings/", "***");
    assertThat(archive.lines().filter(LiveOperatorCommandsTest::hasSecret)).isEmpty();
    assertThat(archive).doesNotContain("PRIVATE KEY");
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(report)));
  }

  /** Puts a secret into each place that can hold one, and searches the report for it. */
  @Test
  @Order(4)
  void reportContainsNoSecrets() throws Exception {
    assertRun(0, "done", "ann", "attribute set a my_secret secret-override");
    assertRun(0, "Saved versions.txt", "ann", "cluster report " + path("report.tar.gz"));
    Map<String, String> saved = TextArchive.read(path("report.tar.gz"));
    assertTrue(saved.get("status.txt").contains("web"), saved::toString);
    assertTrue(saved.get("events.txt").contains("web on a: start succeeded"), saved::toString);
    assertTrue(saved.get("configuration.yaml").contains("fence_ring"), saved::toString);

    String file = saved.get("configuration.yaml");
    assertEquals(4, ClusterFileReader.read(file, "report").configuration().resources().size());
    assertTrue(new JsonMapper().readTree(saved.get("status.json")).isObject(), saved::toString);
    assertEquals(
        "ring",
        SiteFileReader.read(Files.writeString(path("s.yaml"), saved.get("site.yaml"))).cluster());
    Path siteFile = folder.resolve("ann.yaml");
    Files.writeString(
        folder.resolve("commented.yaml"), Files.readString(siteFile) + "# password: secret-site\n");
    String journal =
        """
        fence_ring -p secret-device failed
        fence_ring --password=secret-log
        db: secret-private was refused
        -----BEGIN PRIVATE KEY-----
        secret-key
        -----END PRIVATE KEY-----
        web is started
        """;
    Map<String, String> texts =
        new ReportContent(
                cluster.access(),
                SiteFileReader.read(siteFile),
                folder.resolve("commented.yaml"),
                Instant.EPOCH,
                Instant.now())
            .collect(start -> journal);
    assertTrue(texts.get("journal.txt").contains("web is started"), texts::toString);
    for (Map<String, String> report : List.of(saved, texts)) {
      report.forEach((name, text) -> assertFalse(hasSecret(text), name + "\n" + text));
    }
    assertFalse(cluster.log().contains("secret-"), cluster::log);
  }

  @Test
  @Order(5)
  void restoreMakesTheClusterAsBefore() throws Exception {
    assertRun(0, "done", "ann", "resource ban web a");
    assertRun(0, "restore --dry-run", "ann", "cluster backup --with-keys " + path("b.tar.gz"));
    assertTrue(TextArchive.read(path("b.tar.gz")).containsKey("keys/ann.key"));
    String before = run("ann", "config show");

    assertRun(0, "done", "ann", "resource clear web");
    assertRun(0, "done", "ann", "node standby a");
    assertRun(0, "done", "ann", "attribute set a db_password secret-other");
    assertRun(0, "applied", "ann", "resource delete power --force");
    String changed = run("ann", "config show");
    String plan = assertRun(0, "+ resources / power", "ann", restore("--dry-run "));
    assertTrue(plan.contains("  web is banned from a\n"), plan);
    assertTrue(plan.contains("  `standby` of a is no longer overridden\n"), plan);
    assertTrue(plan.contains("`db_password` of a is `***`"), plan);
    assertFalse(plan.contains("secret-"), plan);
    assertEquals(changed, run("ann", "config show"));

    assertRun(0, "\"changed\" : true", "ann", restore("--dry-run --output-as=json "));
    assertRun(0, "restored", "ann", restore(""));
    assertEquals(
        before.lines().sorted().toList(), run("ann", "config show").lines().sorted().toList());

    FutureTask<String> following = new FutureTask<>(() -> run("rita", "events --follow"));
    new Thread(following).start();
    try {
      assertRun(0, "the name `rita` is not checked", "ann", "cluster operator remove rita");
      assertRun(0, "has no operator `rota`", "ann", "cluster operator remove rota " + folder);
      String followed = following.get(1, TimeUnit.MINUTES);
      assertTrue(
          followed.startsWith("1\n") && followed.contains("the operator `rita` was removed"),
          followed);
    } finally {
      following.cancel(true);
    }
    assertRun(0, "The cluster already matches the backup.", "ann", restore(""));
    assertRun(1, "the operator `rita` was removed", "rita", "status");
    cluster.waitUntil(
        "a new certificate is accepted",
        () -> {
          Files.delete(cluster.site("rita").tls().certificate());
          Files.delete(cluster.site("rita").tls().key());
          cluster.addOperator("rita", OperatorRole.READ);
          return run("rita", "status").startsWith("0\n");
        });
    assertRun(0, "the operator `rita` is removed", "ann", "status --full");
    assertRun(64, "an operator other than yourself", "ann", "cluster operator remove ann");
  }

  private String restore(String option) {
    return "cluster restore --force " + option + path("b.tar.gz");
  }

  /** A service that was stopped on purpose must not start in the new cluster even for a moment. */
  @Test
  @Order(6)
  void restoreIntoNewClusterStartsNothingThatWasBanned(@TempDir Path newFolder) throws Exception {
    cluster.close();
    cluster = new CommandCluster("ring", newFolder, "a");
    cluster.start();

    String summary = assertRun(0, "restored", "ann", restore(""));
    assertTrue(summary.matches("(?s).*Start +power .*"), summary);
    assertFalse(summary.matches("(?s).*Start +web .*"), summary);
    assertRun(0, "", "ann", "cluster wait 30s");
    assertRun(0, "web is banned from a", "ann", "config show");
    Path calls = newFolder.resolve("calls");
    String made = Files.exists(calls) ? Files.readString(calls) : "";
    assertFalse(made.contains("start web"), made);
  }

  @Test
  @Order(7)
  void reportWithoutALeaderWarnsOfUnknownSecrets(@TempDir Path newFolder) throws Exception {
    cluster.close();
    cluster = new CommandCluster("ring", newFolder, "a");
    cluster.start();
    cluster.resetWithoutDaemon("a");

    assertRun(0, UNKNOWN_SECRETS, "ann", "cluster report " + path("down.tar.gz"));
  }

  private Path path(String name) {
    return folder.resolve(name);
  }
}
