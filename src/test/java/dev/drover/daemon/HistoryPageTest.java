package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.console.Console;
import dev.drover.cli.console.ConsolePage;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Compares the console's history with the commands, with real daemons and a real browser. */
@Tag(TestLevel.REAL)
@ResourceLock(TestCluster.LOCK)
class HistoryPageTest {
  private static final String CONFIGURATION =
      TestScripts.THREE_NODE_CONFIGURATION.replace("1s}", "1s}\n    parameters: {slow: 0.5}")
          + "  - {locate: web, on: b, score: 20}\n"
          + "defaults: {resource: {resource-stickiness: 100}}\n";

  /** The service cannot start on c. */
  private static final String AGENT =
      TestScripts.SERVICE_AGENT.replace(
          "  start)\n", "  start)\n    [ $OCF_RESKEY_CRM_meta_on_node = c ] && exit 1\n");

  private static final String ACTIONS =
      """
      [...document.querySelectorAll('#events tr:is([data-kind=action], [data-kind=fencing]):not(.routine)')]
        .map((row) => `${row.cells[2].textContent} on ${row.cells[1].textContent}`).join()\
      """;

  @TempDir private Path folder;
  private TestCluster cluster;
  private ConsolePage page;
  private Path site;

  @Test
  void historyFollowsTheClusterAndAgreesWithTheCommands() throws Exception {
    List<Throwable> errors = new CopyOnWriteArrayList<>();
    try (ConsolePage opened = new ConsolePage(folder);
        TestCluster started = new TestCluster(folder, "a", "b", "c").withoutRestarts()) {
      page = opened;
      cluster = started;
      TestScripts.write(folder, "ocf/resource.d/test/service", AGENT);
      cluster.start("a", "b", "c").applyConfiguration(CONFIGURATION);
      String operator = SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR));
      site = Files.writeString(folder.resolve("ann.yaml"), operator);
      try (Console console =
          new Console(
              SiteOption.of(site, new CommandLine(CommandSpec.create()).getCommandSpec()),
              List.of(),
              0,
              new PrintWriter(new StringWriter()),
              errors::add)) {
        page.browser().open(console.address() + "#history", console.address());
        cleanUp();
        failSwitchover();
        killActiveNode();
        filterByNode();
        assertThat(page.browser().findProblems(console.address())).isEmpty();
        keepRepetitionsApart();
        loseQuorum();
      }
    }
    assertThat(errors).isEmpty();
  }

  private String run(String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.add("--site=" + site);
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    Drover.run(out, out, all.toArray(String[]::new));
    return text.toString();
  }

  private void awaitBar(String label) throws IOException {
    page.waitFor("#chart [aria-label^='%s']".formatted(label), "");
  }

  private void cleanUp() throws IOException {
    awaitBar("web runs on a");
    run("resource", "cleanup", "web");
    page.waitFor("#events tr", "clean");
    cluster.waitUntil("the cluster is idle", cluster::isIdle);
    assertThat(page.browser().evaluate(ACTIONS)).isEqualTo("start web on a");
    assertThat(page.waitFor("#downtime", "web")).isEqualTo("Downtime: web 0 s");
  }

  /** An answer is open meanwhile, which must neither stop the updates nor be erased by them. */
  private void failSwitchover() throws IOException {
    page.click("#events button", "start web");
    String answer = page.waitFor("#answer .sentence", "web");
    run("resource", "switchover", "web", "c");
    page.waitFor("#events tr", "start web: failed");
    awaitBar("web ran on a");
    awaitBar("web runs on a");
    assertThat(page.browser().evaluate(ACTIONS))
        .isEqualTo(
            "start web on a,stop web on a,start web: failed on c,stop web on c,start web on a");
    assertThat(page.waitFor("#answer .sentence", "web")).isEqualTo(answer);
    page.waitFor("#events [aria-current]", "start web");
  }

  private void killActiveNode() throws Exception {
    cluster.powerOff("a");
    awaitBar("web runs on b");
    awaitBar("It is unknown whether web ran on a");
    page.waitFor("#events tr", "it moves from a, because");
    assertThat(page.browser().evaluate(ACTIONS)).endsWith("fence on a,start web on b");
    assertThat(run("events"))
        .containsSubsequence("a: fencing succeeded", "web on b: start succeeded");
    assertThat(run("status")).containsPattern("web.*Started b");
    assertThat(run("history", "--timeline")).contains(page.waitFor("#downtime", " to "));

    page.click("#events [data-kind=fencing] button", "fence");
    String decision = page.waitFor("#answer h3", "Decision").split("[ ,]")[1];
    assertThat(run("why", "a", "--at", decision))
        .contains(page.waitFor("#answer .sentence", "has to be fenced"));
    page.browser().evaluate("window.scrollTo(0, 0)");
    page.screenshot("history-failover");
  }

  private void filterByNode() throws IOException {
    page.type("#history-filter", "b");
    page.waitFor("#chart:not(:has([aria-label^='web ran on a']))", "web");
    assertThat(page.browser().evaluate(ACTIONS)).isEqualTo("start web on b");
  }

  private void keepRepetitionsApart() throws IOException {
    page.click("nav a", "Events");
    page.type("#event-filter", "web on a: st");
    assertThat(page.waitFor("#event-list:not(:has(.error))", "stop succeeded"))
        .containsSubsequence("start succeeded", "stop succeeded", "start succeeded");
    page.click("nav a", "History");
  }

  private void loseQuorum() throws Exception {
    cluster.powerOff("c");
    page.waitFor("#result", "has no leader");
    awaitBar("It is unknown whether web runs on b");
    page.waitFor("#downtime", "(still unknown)");
    page.screenshot("history-without-quorum");
  }
}
