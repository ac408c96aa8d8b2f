package dev.drover.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.cli.console.ConsolePage;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Uses the console of the demo in Chromium. Each daemon is a process of its own. */
@Isolated
@Tag(TestLevel.REAL)
class ConsoleIT {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  @TempDir private Path folder;

  @Test
  void movesAResourceAndExplainsAFailover() throws Exception {
    DemoProcesses.assumeRequirements();
    try (DemoProcess demo =
            new DemoProcess(Files.createDirectory(folder.toRealPath().resolve("demo")));
        ConsolePage page = new ConsolePage(folder)) {
      String site = demo.waitForRestOf("  drover status --site ");
      String address =
          demo.waitForRestOf("To watch the cluster, open the web console in a browser: ");
      page.browser().open(address, address);
      waitForValidatorOn("node1", page);
      page.screenshot("overview");
      readRule(page);
      switchOverAndReturn(page, demo);
      readPastSwitchover(page);
      move(page, demo);
      whatIf(page);
      failOver(page, demo);
      flap(page, demo);
      readHistory(page);

      page.click("nav a", "Overview");
      PrintWriter ignored = new PrintWriter(new StringWriter());
      assertThat(
              Drover.run(
                  ignored, ignored, "attribute", "set", "node1", "note", MARKUP, "--site", site))
          .isZero();
      page.waitFor("#facts", MARKUP);
      readDetails(page);
      assertThat(page.browser().findProblems(address)).isEmpty();
      demo.type("kill node1");
      page.waitFor("#stale", "This is the state of");
      page.screenshot("stale");
      page.click("#nodes button", "validator");
      page.waitFor("#operations button:disabled", "Move");
      demo.type("quit");
      assertThat(demo.waitForExit()).isZero();
    }
  }

  private static void waitForValidatorOn(String node, ConsolePage page) throws IOException {
    page.waitFor("[data-key='%s validator']".formatted(node), "started");
  }

  private static void readRule(ConsolePage page) throws IOException {
    page.click("#nodes button", "validator");
    page.waitFor("#why .sentence", "node1");
    page.click("#why .rule summary", "");
    page.waitFor("#why .rule pre", "insertLogical");
    page.browser().evaluate("document.getElementById('inspector').scrollTop = 0");
    page.screenshot("why");
    page.click("#operations button", "Clean up");
    page.waitFor("#preview", "Nothing that runs would change");
    page.browser().press("Escape");
    page.click("#operations button", "Disable");
    assertThat(page.waitFor("#preview", "drover resource disable validator"))
        .contains("Stop validator");
    page.browser().press("Escape");
    page.browser().press("Escape");
    page.waitFor("#nodes :focus", "validator");
    page.click("#nodes h3 button", "node1");
    page.click("#operations button", "Standby");
    assertThat(page.waitFor("#preview", "drover node standby node1")).contains("Move validator");
    page.click("#cancel", "");
  }

  private static void switchOverAndReturn(ConsolePage page, DemoProcess demo) throws IOException {
    page.click("#nodes button", "validator");
    page.click("#operations button", "Switch over");
    assertThat(page.waitFor("#preview", "drover resource switchover validator node2"))
        .contains("Move validator ( node1 -> node2 )");
    page.screenshot("switchover-preview");
    page.click("#confirm", "");
    page.waitFor("#outcome", "is watched");
    page.click("nav a", "Events");
    demo.type("stop-service validator");
    assertThat(page.waitFor("#outcome .error", "has returned to node1"))
        .contains("validator has failed on node2");
    page.click("nav a", "Overview");
    page.screenshot("switchover-returned");
    page.waitFor("[data-key='node2 follower']", "started");
    page.waitFor("#services tr", "it left node2 after a failure");
    page.click("#outcome button", "Dismiss");
  }

  /** The switchover has left no constraint, so its decisions have nothing to advise. */
  private static void readPastSwitchover(ConsolePage page) throws IOException {
    page.click("nav a", "History");
    page.waitFor("#events button", "stop");
    String stops =
        "[...document.querySelectorAll('#events button')].filter((each) => each.innerText.includes('stop'))";
    int count = Integer.parseInt(page.browser().evaluate(stops + ".length"));
    for (int i = 0; i < count; i++) {
      page.browser().evaluate("%s[%d].click()".formatted(stops, i));
      page.waitFor("#answer:not(:has(.waiting)) .sentence", "");
      assertThat(page.waitFor("#answer", "")).doesNotContain("drover resource");
    }
    page.click("nav a", "Overview");
  }

  private static void move(ConsolePage page, DemoProcess demo) throws IOException {
    page.click("#nodes button", "validator");
    page.click("#operations button", "Move");
    assertThat(page.waitFor("#preview", "drover resource move validator node2"))
        .contains("Move validator ( node1 -> node2 )", "Move follower");
    page.screenshot("preview");

    demo.type("resource disable follower");
    page.waitFor("[data-key=' follower']", "disabled");
    page.waitFor("#changed", "The cluster has changed since this preview");
    page.click("#confirm", "");
    page.waitFor("#changed", "Nothing was changed");
    assertThat(page.waitFor("#preview", "Move validator")).doesNotContain("follower");
    waitForValidatorOn("node1", page);
    page.screenshot("preview-changed");

    page.click("#confirm", "");
    page.waitFor("#outcome", "Move validator");
    waitForValidatorOn("node2", page);
    page.screenshot("moved");
    page.click("#outcome button", "Dismiss");
    page.browser().press("Escape");
  }

  private static void whatIf(ConsolePage page) throws IOException {
    // One fault is enough here, and all of them take many seconds.
    page.browser().evaluate("document.getElementById('fault-filter').value = 'node2 loses'");
    page.click("nav a", "What if");
    // The simulation starts from the present state, in which validator runs on node2.
    assertThat(page.waitFor("#faults tr", "node2 loses power")).contains("moves to node1");
    page.waitFor("#findings .notice", "");
    page.screenshot("what-if");
    assertThat(page.waitFor("#faults", "Incomplete")).doesNotContain("node1 loses power");
    page.click("nav a", "Overview");
  }

  private static void failOver(ConsolePage page, DemoProcess demo) throws IOException {
    if (ConsolePage.takesScreenshots()) {
      demo.type("break-fencing");
    }
    demo.type("kill node2");
    if (ConsolePage.takesScreenshots()) {
      page.waitFor("#nodes .machine.error", "node2");
      page.screenshot("failover");
      demo.type("fix-fencing");
    }
    waitForValidatorOn("node1", page);
    page.waitFor("#freshness", "Live");
    assertThat(page.waitFor("#nodes .machine:has([data-key='node node2'])", "last fenced"))
        .contains("No resources");
    page.screenshot("failed-over");
  }

  /** Waits for the answer first, because the panel moves when it grows. */
  private static void unfold(ConsolePage page, String section) throws IOException {
    page.waitFor("#why .sentence", "");
    page.click("#settings summary", section);
  }

  private static void readDetails(ConsolePage page) throws IOException {
    page.click("#nodes h3 button", "node1");
    unfold(page, "Attributes");
    page.waitFor("#settings pre", "note=" + MARKUP);
    page.click("#nodes h3 button", "node2");
    page.waitFor("#past td", "node2");
    page.screenshot("node");
    page.click("#nodes button", "validator");
    unfold(page, "Constraints");
    page.waitFor("#settings pre", "follower");
    unfold(page, "Parameters");
    page.waitFor("#settings pre", "primitive: validator");
    page.screenshot("settings");
    page.click("nav a", "Events");
    page.waitFor("#fencing-list td", "node2");
    page.waitFor("#event-list td", MARKUP);
    page.screenshot("events");
    page.type("#event-filter", "validator");
    assertThat(page.waitFor("#event-list", "validator is moved")).doesNotContain("follower on");
    page.click("nav a", "Overview");
  }

  private static void flap(ConsolePage page, DemoProcess demo) throws IOException {
    demo.type("resource meta validator migration-threshold=100");
    for (int i = 1; i <= (ConsolePage.takesScreenshots() ? 6 : 1); i++) {
      demo.type("stop-service validator");
      page.waitFor("[data-key='node1 validator'] .warning", "started, " + i + " failure");
    }
  }

  private static void readHistory(ConsolePage page) throws IOException {
    page.click("nav a", "History");
    assertThat(page.waitFor("#events tr", "fence")).contains("node2 does not answer");
    page.waitFor("#downtime", " s");
    page.screenshot("history");
  }
}
