package dev.drover.executor.tools;

import static dev.drover.waiting.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests, output and exit codes of the agents' tools. */
class AgentToolsTest {
  private static final Map<String, String> AGENT_VARIABLES =
      Map.of("OCF_RESOURCE_INSTANCE", "db:1", "DROVER_TOOL_TIMEOUT", "20");

  @TempDir Path data;
  private AgentToolRunner toolRunner;
  private AgentToolResponse response = new AgentToolResponse(AgentToolResponse.OK, "7");

  @BeforeEach
  void installTools() throws Exception {
    toolRunner = new AgentToolRunner(data, request -> response);
  }

  @AfterEach
  void close() {
    toolRunner.close();
  }

  private AgentToolRunner.ToolExit runTool(String command) throws Exception {
    return toolRunner.run(AGENT_VARIABLES, command.split(" "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "attrd_updater",
        "cibadmin",
        "crm_attribute",
        "crm_master",
        "crm_mon",
        "crm_node",
        "crm_resource",
        "crm_simulate",
        "drover_eligibility",
        "pacemakerd"
      })
  void installsExecutablePrograms(String name) throws Exception {
    Path program = toolRunner.programFolder().resolve(name);
    assertTrue(Files.isExecutable(program));
    assertEquals("#!/bin/sh", Files.readAllLines(program).get(0));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crm_attribute -N n1 -l reboot --name web-x -v true | do=set name=web-x node=n1 scope=transient value=true
          crm_attribute --node=n1 --lifetime=forever --name=x --update=-3 | do=set name=x node=n1 scope=permanent value=-3
          crm_attribute -N n1 -n x -v5 | do=set name=x node=n1 scope=permanent value=5
          crm_attribute -Nn1 -lreboot -nx -D | do=delete name=x node=n1 scope=transient
          crm_attribute -n x -v 1 -l reboot | do=set name=x scope=transient value=1
          crm_attribute --type crm_config --name r_INFO -s r_replication -v a,b -q | do=set name=r_INFO scope=option value=a,b
          crm_attribute -t nodes -n x -D | do=delete name=x scope=permanent
          crm_attribute -t status -n x -D | do=delete name=x scope=transient
          crm_attribute --promotion -v 10 | do=set name=master-db scope=transient value=10
          crm_attribute -p -v -INFINITY | do=set name=master-db scope=transient value=-INFINITY
          crm_attribute -p web -D | do=delete name=master-web scope=transient
          crm_attribute --promotion=web:0 -v 1 | do=set name=master-web:0 scope=transient value=1
          crm_attribute --promotion -D -N n2 | do=delete name=master-db node=n2 scope=transient
          crm_resource --fail -r web -N n1 | do=fail node=n1 resource=web
          crm_master -l reboot -v 100 | do=set name=master-db scope=transient value=100
          crm_master -Q -l reboot -v 5 | do=set name=master-db scope=transient value=5
          crm_master -v 5 | do=set name=master-db scope=permanent value=5
          crm_master -N n2 -l reboot -D | do=delete name=master-db node=n2 scope=transient
          crm_master -r web -l reboot -v 1 | do=set name=master-web scope=transient value=1
          attrd_updater -n p -v 100 -d 5s | dampening=5000 do=set name=p scope=transient value=100
          attrd_updater -n p -B 08 -d 08 -S status | dampening=8000 do=set name=p scope=transient value=08
          attrd_updater -n p -U normal -d 250ms | dampening=250 do=set name=p scope=transient value=normal
          attrd_updater -D -n p -N n2 -q | dampening=0 do=delete name=p node=n2 scope=transient
          attrd_updater -n p -v 1 -W cluster | dampening=0 do=set name=p scope=transient value=1
          attrd_updater --private --lifetime reboot --name p --update 1 | dampening=0 do=set name=p private=true scope=transient value=1
          crm_attribute -n x -v 1 --wait=cluster -N n1 | do=set name=x node=n1 scope=permanent value=1
          crm_attribute -t nodes --node n1 -z -n cpu -v 4 | do=set name=cpu node=n1 scope=utilization value=4
          crm_resource -B -r db:0 -N n1 -Q | do=ban node=n1 resource=db:0
          crm_resource -r vm -z -p cpu -v 2 | do=set name=cpu resource=vm scope=resource-utilization value=2
          crm_resource --resource=vm --utilization --delete-parameter=cpu | do=delete name=cpu resource=vm scope=resource-utilization
          """)
  void convertsOptionsToRequest(String command, String expected) throws Exception {
    assertEquals(new AgentToolRunner.ToolExit(0, "", ""), runTool(command));
    assertEquals(
        List.of(expected),
        toolRunner.requests().stream().map(AgentToolsTest::describeRequest).toList());
  }

  @Test
  void eligibilityToolWorksThroughTheLinkThatAgentsCall() throws Exception {
    String tool = "../sbin/drover_eligibility";
    var printed = toolRunner.run(AGENT_VARIABLES, tool, "-r", "db", "--query");
    for (String nodes : List.of("", " n2\n* ")) {
      toolRunner.run(AGENT_VARIABLES, tool, "-r", "db", "--if-version", "7", "--ineligible", nodes);
    }
    runTool(tool + " -r db --if-version 7 --ineligible n2 --note n1,running");
    runTool(tool + " -r db --if-version 7 --delete");

    assertEquals("7", printed.output().strip());
    assertEquals(64, runTool(tool + " -r db --delete").exitCode());
    assertEquals(64, runTool(tool + " -r db --if-version 7 --query --delete").exitCode());
    assertEquals(
        List.of(
            "do=eligibility-query resource=db",
            "do=eligibility-write resource=db value= version=7",
            "do=eligibility-write resource=db value=n2 * version=7",
            "do=eligibility-write note=n1,running resource=db value=n2 version=7",
            "do=eligibility-delete resource=db version=7"),
        toolRunner.requests().stream().map(AgentToolsTest::describeRequest).toList());
  }

  private static String describeRequest(Map<String, String> request) {
    return String.join(
        " ",
        new TreeMap<>(request)
            .entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crm_attribute -N n1 -l reboot -n x -G | scope=status  name=x value=7
          crm_attribute -N n1 -n x | scope=nodes  name=x value=7
          crm_attribute -t crm_config -n x --query | scope=crm_config  name=x value=7
          crm_attribute -N n1 -l forever -n x -Gq | 7
          crm_attribute -N n1 -l reboot -n x --quiet | 7
          crm_master -G -Q -l reboot | 7
          crm_master -l reboot | scope=status  name=master-db value=7
          attrd_updater -n x -Q -N n1 | name="x" host="n1" value="7"
          attrd_updater -n x -Q | name="x" host="7" value="7"
          attrd_updater -n x -Qq -N n1 | 7
          crm_node -n | 7
          crm_node -q | 7
          crm_node -p | 7
          crm_node -l -p | 7
          crm_node -l | 7
          crm_node --list | 7
          crm_node -i | 7
          attrd_updater -QA -n x | 7
          crm_attribute --quiet -t nodes --node n1 -z -n cpu | 7
          crm_resource -Q -r vm -z -g cpu | 7
          crm_resource -W -r db | 7
          crm_resource --list-operations -N n1 | 7
          crm_mon -1 --as-xml | 7
          crm_mon -1 -r --output-as xml | 7
          crm_mon -1 --include none,nodes --node n2 | 7
          crm_simulate -LS | 7
          cibadmin -Q | 7
          cibadmin -Q --xpath //node_state[@crmd='online'] | 7
          """)
  void printsValueLikePacemaker(String command, String expected) throws Exception {
    assertEquals(new AgentToolRunner.ToolExit(0, expected + "\n", ""), runTool(command));
  }

  @Test
  void usesInstanceNameForGloballyUniqueClone() throws Exception {
    Map<String, String> unique = new TreeMap<>(AGENT_VARIABLES);
    unique.put("OCF_RESKEY_CRM_meta_globally_unique", "true");
    toolRunner.run(unique, "crm_master", "-l", "reboot", "-v", "5");
    assertEquals("master-db:1", toolRunner.requests().get(0).get("name"));
  }

  @Test
  void answersFromAgentEnvironmentWithoutDaemon() throws Exception {
    Map<String, String> variables = new TreeMap<>(AGENT_VARIABLES);
    variables.put("OCF_RESKEY_CRM_meta_clone_max", "3");
    variables.put("OCF_RESKEY_CRM_meta_on_node", "n1");
    assertEquals("n1\n", toolRunner.run(variables, "crm_node", "-n").output());
    assertEquals(
        "3\n",
        toolRunner.run(variables, "crm_resource", "-r", "db:1", "-m", "-g", "clone-max").output());
    assertEquals(List.of(), toolRunner.requests());
    assertEquals(
        "7\n",
        toolRunner.run(variables, "crm_resource", "-r", "web", "-m", "-g", "clone-max").output());
  }

  @Test
  void neverEvaluatesValues() throws Exception {
    String value = "$(touch " + data + "/made) `id` ; \"quoted' \\n %s * é";
    assertEquals(0, toolRunner.run(AGENT_VARIABLES, "crm_attribute", "-p", "-v", value).exitCode());
    assertEquals(value, toolRunner.requests().get(0).get("value"));
    response = new AgentToolResponse(AgentToolResponse.OK, value);
    assertEquals(
        value + "\n", toolRunner.run(AGENT_VARIABLES, "crm_attribute", "-p", "-Gq").output());
    assertTrue(Files.notExists(data.resolve("made")));
  }

  @Test
  void sendsDefaultWithRequest() throws Exception {
    runTool("crm_attribute -t crm_config -n stonith-enabled -G -q -d true");
    assertEquals("true", toolRunner.requests().get(0).get("default"));
  }

  @Test
  void returnsPacemakerExitCodeForMissingAttribute() throws Exception {
    response = new AgentToolResponse(AgentToolResponse.NO_SUCH, "`x` has no value");
    assertEquals(
        new AgentToolRunner.ToolExit(105, "", "crm_attribute: `x` has no value\n"),
        runTool("crm_attribute -N n1 -l reboot -n x -Gq"));
    assertEquals(105, runTool("attrd_updater -Q -n x -N n1").exitCode());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crm_attribute -N n1 -G | no name is given: expected `-n NAME`
          crm_attribute -n x -l weekly -v 1 | found the lifetime `weekly`, expected reboot or forever
          crm_attribute -n x -t tickets -v 1 | found the type `tickets`, expected crm_config, nodes or status
          crm_attribute -n x -v | `-v` needs a value
          crm_attribute x | found `x`, expected an option
          crm_master --cibadmin | found the option `--cibadmin`, expected -n, -v, -D, -G, -q, -l, -N, -t, -z, -p or -d
          attrd_updater -n x -v 1 -d soon | found the delay `soon`, expected a time such as 5s
          attrd_updater -n x | found no action, expected -U, -D or -Q
          crm_node -R n1 | found the option `-R`, expected -n, -i, -l, -p or -q
          crm_resource -r db -p target-role -v Stopped | found no `-z`, expected a utilization attribute
          crm_resource -r db -C | found the option `-C`, expected -W, -B, -F, -o, --meta with -g, or -z with -g, -p or -d
          crm_mon -1 --output-as=html | no page is given: expected `--output-to FILE`
          crm_mon -d -p /x | found `-d` without a page, expected `--output-as=html`
          crm_simulate -x file | found the option `-x`, expected -L
          cibadmin -R | found the option `-R`, expected -Q, -o or --xpath, as agents cannot change the configuration
          """)
  void rejectsInvalidOptionsWithoutRequest(String command, String problem) throws Exception {
    String tool = command.substring(0, command.indexOf(' '));
    assertEquals(
        new AgentToolRunner.ToolExit(64, "", tool + ": " + problem + "\n"), runTool(command));
    assertEquals(List.of(), toolRunner.requests());
  }

  @Test
  void reportsUnsupportedPrograms() throws Exception {
    assertEquals(
        new AgentToolRunner.ToolExit(
            69, "", "not connected to Pacemaker: Drover does not support `stonith_admin`\n"),
        runTool("stonith_admin -H"));
  }

  @Test
  void refreshNeedsNoRequest() throws Exception {
    assertEquals(new AgentToolRunner.ToolExit(0, "", ""), runTool("attrd_updater -R"));
    assertEquals(List.of(), toolRunner.requests());
  }

  /** As the agent {@code ClusterMon} does. */
  @Test
  void writesWebPageInBackground() throws Exception {
    response = new AgentToolResponse(AgentToolResponse.OK, "Online: [ a <b> ]");
    Path page = data.resolve("status.html");
    Path pidFile = data.resolve("pid");
    AgentToolRunner.ToolExit started =
        runTool("crm_mon -p %s -d -i 1 --output-as=html --output-to=%s".formatted(pidFile, page));
    assertEquals(new AgentToolRunner.ToolExit(0, "", ""), started);
    ProcessHandle writer =
        ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip())).orElseThrow();
    try {
      await().atMost(Duration.ofSeconds(30)).until(() -> Files.exists(page));
      String text = Files.readString(page);
      assertTrue(text.contains("Online: [ a &lt;b> ]"), text);
    } finally {
      writer.destroy();
    }
  }

  @Test
  void rejectsValueWithSeveralLines() throws Exception {
    AgentToolRunner.ToolExit toolExit =
        toolRunner.run(AGENT_VARIABLES, "crm_attribute", "-p", "-v", "1\ndo=delete");
    assertEquals(64, toolExit.exitCode());
    assertEquals(
        "crm_attribute: the value has several lines: expected one\n", toolExit.errorOutput());
  }

  @Test
  void reportsMissingResponseAndDeletesRequest() throws Exception {
    toolRunner.stopResponding();
    Map<String, String> variables = Map.of("DROVER_TOOL_TIMEOUT", "1");
    AgentToolRunner.ToolExit toolExit = toolRunner.run(variables, "crm_attribute", "-n", "x", "-G");
    assertEquals(124, toolExit.exitCode());
    assertEquals(
        "crm_attribute: no response within 1 s; check that the Drover daemon is running\n",
        toolExit.errorOutput());
    assertEquals(List.of(), remainingFiles());
  }

  @Test
  void waitsOnlyPartOfAgentTimeout() throws Exception {
    toolRunner.stopResponding();
    Map<String, String> variables = Map.of("OCF_RESKEY_CRM_meta_timeout", "4000");
    AgentToolRunner.ToolExit toolExit = toolRunner.run(variables, "crm_attribute", "-n", "x", "-G");
    assertEquals(124, toolExit.exitCode());
    assertTrue(toolExit.errorOutput().contains("no response within 1 s"), toolExit.errorOutput());
  }

  @Test
  void deletesRequestAfterResponse() throws Exception {
    runTool("crm_attribute -p -v 1");
    assertEquals(List.of(), remainingFiles());
  }

  private List<Path> remainingFiles() throws Exception {
    try (Stream<Path> files = Files.list(toolRunner.requestFolder())) {
      return files.toList();
    }
  }

  @Test
  void restrictsFoldersToSuperuser() throws Exception {
    for (Path folder : List.of(toolRunner.requestFolder(), toolRunner.programFolder())) {
      assertEquals(
          "rwx------", PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)));
    }
  }
}
