package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.CommandExamples.Example;
import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.daemon.TestScripts;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SettingSet;
import dev.drover.scheduler.digest.ParameterDigests;
import dev.drover.transport.peer.OperatorRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs the examples in the help of all commands in one cluster of simulated daemons. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag(TestLevel.SWEEPS)
class LiveCommandTreeTest {
  /** An agent whose services are files, and which describes itself. */
  private static final String AGENT =
      """
      #!/bin/sh
      service="%1$s/services/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node"
      case "$1" in
        start|demote) echo 0 >"$service" ;;
        promote) echo 8 >"$service" ;;
        stop) rm -f "$service" ;;
        monitor) [ -e "$service" ] || exit 7; exit "$(cat "$service")" ;;
        notify) ;;
        meta-data) echo '<resource-agent name="IPaddr2"><parameters>
          <parameter name="ip"/></parameters>
          <actions><action name="start"/><action name="monitor"/></actions></resource-agent>' ;;
        *) exit 3 ;;
      esac
      """;

  /** The command that needs a node without power. */
  private static final String CONFIRMATION = "stonith confirm";

  /** The commands that end the stops which outlast a restore. */
  private static final Map<String, String> OPPOSITES =
      Map.of("disable", "enable", "unmanage", "manage", "maintenance", "unmaintenance");

  /** The index in the example of {@code config restore}. */
  private static final String EXAMPLE_INDEX = "1250";

  private Path folder;
  private CommandCluster cluster;
  private CommandClient client;
  private String configurationBefore;

  @BeforeAll
  void start(@TempDir Path temporaryFolder) throws Exception {
    folder = temporaryFolder;
    cluster = new CommandCluster("examples", folder, "node1", "node2", CommandCluster.WITNESS);
    for (String name : List.of("heartbeat/IPaddr2", "heartbeat/pgsql", "heartbeat/Dummy")) {
      TestScripts.write(folder, "ocf/resource.d/" + name, AGENT);
    }
    TestScripts.write(
        folder,
        "sbin/fence_ipmilan",
        TestScripts.FENCE_AGENT.replace(
            "<parameter name=\"port\"/>", "<parameter name=\"port\"/><parameter name=\"ip\"/>"));
    // An example removes the operator `ann`.
    cluster.addOperator("rita", OperatorRole.ADMINISTER);
    client = cluster.client("rita");
    CommandExamples.writeFiles(folder);
    cluster.start();
    assertRun("applied", "config", "apply", "--force", folder.resolve("cluster.yaml").toString());
    assertRun("granted", "ticket", "grant", "siteA");
    assertRun("done", "attribute", "set", "node1", "rack", "r0");
    settle();
    assertRun("Saved", "cluster", "backup", folder.resolve("before.tar.gz").toString());
    configurationBefore = replaceConfiguration();
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
    assertEquals(List.of(), cluster.unexpectedErrors());
  }

  private String run(List<String> words) {
    return cluster.run("rita", words);
  }

  private String assertRun(String expected, String... words) {
    String result = run(List.of(words));
    assertTrue(
        result.startsWith("0\n") && result.contains(expected),
        () -> String.join(" ", words) + "\n" + result);
    return result;
  }

  private void settle() {
    assertRun("", "cluster", "wait", "30s");
  }

  /**
   * Undoes what an example has changed, so that the next one finds what it names. A restore puts
   * the cluster into maintenance and then probes everything, so it is done only if nothing else
   * helps.
   */
  private void restore(Example example) throws IOException {
    List<String> words = example.words();
    String opposite = words.size() > 2 ? OPPOSITES.get(words.get(1)) : null;
    if (opposite != null) {
      assertRun("", words.get(0), opposite, words.get(2));
    }
    if (!replaceConfiguration().equals(configurationBefore)) {
      assertRun("", "cluster", "restore", folder.resolve("before.tar.gz").toString());
      // The removal of an operator cannot be undone.
      configurationBefore = replaceConfiguration();
    }
    if (example.words().get(0).equals("ticket")) {
      assertRun("granted", "ticket", "grant", "siteA");
    }
  }

  /** Applies the configuration again if it has changed, and returns it with all overrides. */
  private String replaceConfiguration() throws IOException {
    try (CommandSession session = client.open()) {
      String shown = session.sendRaw("config-show", Map.of()).text();
      if (shown.startsWith(CommandExamples.CLUSTER)) {
        return shown;
      }
      Map<String, String> configuration =
          Map.of("name", "cluster.yaml", "text", CommandExamples.CLUSTER, "force", "");
      assertEquals(0, session.sendRaw("config-apply", configuration).exitCode());
      return session.sendRaw("config-show", Map.of()).text();
    }
  }

  @Test
  @Order(1)
  void everyExampleWorksInARunningCluster() throws IOException {
    List<String> problems = new ArrayList<>();
    for (CommandLine command : CommandExamples.commands()) {
      String name = CommandExamples.name(command);
      if (!CommandExamples.hasOption(command, "--site")
          || CommandTreeTest.NEVER_RUN.containsKey(name)
          || name.equals(CONFIRMATION)) {
        continue;
      }
      for (Example example : CommandExamples.of(command)) {
        if (example.text().matches(".* --(safe|wait).*")) {
          settle();
        }
        String problem = ExpectedOutputs.findProblem(command, true, run(words(example)));
        if (!problem.isEmpty()) {
          problems.add(example.text() + ": " + problem);
        }
        restore(example);
      }
    }
    assertEquals("", String.join("\n", problems));
  }

  private List<String> words(Example example) throws IOException {
    List<String> words = new ArrayList<>(example.wordsWithFilesIn(folder));
    if (example.text().contains("stonith delete")) {
      // The device is the only one of its node.
      words.add("--force");
    }
    if (example.text().contains("policy rollback")) {
      assertRun("revision", "policy", "apply", folder.resolve("my-rules").toString());
    }
    if (words.contains(EXAMPLE_INDEX)) {
      String checkpoints = assertRun("-", "config", "checkpoint");
      words.replaceAll(word ->
          word.equals(EXAMPLE_INDEX)
              ? checkpoints.lines().toList().get(1).replaceFirst("-.*", "")
              : word);
    }
    return words;
  }

  @Test
  @Order(2)
  void completionNamesNodesAndResources() {
    assertRun("node1\nnode2\n", "complete-names", "node", "standby");
    assertRun("web\n", "complete-names", "resource", "cleanup");
  }

  @Test
  @Order(3)
  void exploredClusterIsSavedWithoutSecrets() throws Exception {
    Path file = folder.resolve("secret.yaml");
    Files.writeString(
        file, CommandExamples.CLUSTER.replace("192.0.2.101,", "192.0.2.101, password: hunter22,"));
    assertRun("applied", "config", "apply", "--force", file.toString());
    settle();
    Path invariants =
        Files.writeString(folder.resolve("always.yaml"), "always: {never: fence node1}");
    Path output = folder.resolve("violations");

    String result =
        run(
            List.of(
                "explore",
                "--max-sequences=1",
                "--invariants=" + invariants,
                "--output-dir=" + output));

    assertTrue(result.startsWith("1\n") && result.contains("drover test " + output), result);
    Path saved = output.resolve(cluster.site("rita").cluster() + "-state.xml");
    String state = Files.readString(saved);
    assertTrue(state.contains("192.0.2.101") && !state.contains("hunter22"), state);
    // A digest would let a reader test guesses, so none may be that of the real password.
    ResourceConfig device =
        ClusterFiles.read(file)
            .configuration()
            .allResources()
            .filter(each -> SettingSet.combine(each.parameters()).containsKey("password"))
            .findFirst()
            .orElseThrow();
    Map<String, String> parameters = SettingSet.combine(device.parameters());
    assertThat(state).doesNotContain(digest(device, parameters));
    parameters.put("password", Secrets.MASK);
    assertThat(state).contains(digest(device, parameters));
  }

  private static String digest(ResourceConfig resource, Map<String, String> parameters) {
    return ParameterDigests.digest(
        new ParameterDigests.DigestInput(resource.agent(), parameters, Map.of(), 0, null), 0);
  }

  @Test
  @Order(4)
  void nodeWithoutPowerIsConfirmed() throws Exception {
    cluster.resetWithoutDaemon("node2");
    String asInPcs = run(List.of("stonith", "confirm", "node2", "--force"));
    assertTrue(
        asInPcs.startsWith("64\n") && asInPcs.contains("`--it-is-off` instead of `--force`"),
        asInPcs);
    CommandLine command =
        CommandExamples.commands().stream()
            .filter(each -> CommandExamples.name(each).equals(CONFIRMATION))
            .findFirst()
            .orElseThrow();
    for (Example example : CommandExamples.of(command)) {
      // The machine still answers, so the command needs `--force`.
      List<String> words = new ArrayList<>(words(example));
      cluster.waitUntil(
          "`" + example.text() + "` probes the machine",
          () -> run(words).contains("`node2` is not off"));
      words.add("--force");
      cluster.waitUntil(
          "`" + example.text() + "` works",
          () -> ExpectedOutputs.findProblem(command, true, run(words)).isEmpty());
    }
    assertRun("node2", "stonith", "history");
  }
}
