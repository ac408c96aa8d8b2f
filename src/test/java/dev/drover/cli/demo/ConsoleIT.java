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
      demo.type("console");
      String site = demo.waitForRestOf("  drover status --site ");
      String address = demo.waitForRestOf("Open this address in a browser: ");
      page.browser().open(address, address);
      waitForPeerOn("pcmk1", page);
      page.screenshot("overview");
      readRule(page);
      switchOverAndReturn(page, demo);
      move(page, demo);
      whatIf(page);
      failOver(page, demo);
      flap(page, demo);
      readHistory(page);

      page.click("nav a", "Overview");
      PrintWriter ignored = new PrintWriter(new StringWriter());
      assertThat(
              Drover.run(
                  ignored, ignored, "attribute", "set", "pcmk1", "note", MARKUP, "--site", site))
          .isZero();
      page.waitFor("#facts", MARKUP);
      readDetails(page);
      assertThat(page.browser().findProblems(address)).isEmpty();
      demo.type("kill pcmk1");
      page.waitFor("#stale", "This is the state of");
      page.screenshot("stale");
      page.click("#nodes button", "Peer");
      page.waitFor("#operations button:disabled", "Move");
      demo.type("quit");
      assertThat(demo.waitForExit()).isZero();
    }
  }

  private static void waitForPeerOn(String node, ConsolePage page) throws IOException {
    page.waitFor("[data-key='%s peerservice']".formatted(node), "started");
  }

  private static void readRule(ConsolePage page) throws IOException {
    page.click("#nodes button", "peerservice");
    page.waitFor("#why .sentence", "pcmk1");
    page.click("#why .rule summary", "");
    page.waitFor("#why .rule pre", "insertLogical");
    page.browser().evaluate("document.getElementById('inspector').scrollTop = 0");
    page.screenshot("why");
    page.click("#operations button", "Clean up");
    page.waitFor("#preview", "Nothing that runs would change");
    page.browser().press("Escape");
    page.click("#operations button", "Disable");
    assertThat(page.waitFor("#preview", "drover resource disable peerservice"))
        .contains("Stop peerservice");
    page.browser().press("Escape");
    page.browser().press("Escape");
    page.waitFor("#nodes :focus", "peerservice");
    page.click("#nodes h3 button", "pcmk1");
    page.click("#operations button", "Standby");
    assertThat(page.waitFor("#preview", "drover node standby pcmk1")).contains("Move peerservice");
    page.click("#cancel", "");
  }

  private static void switchOverAndReturn(ConsolePage page, DemoProcess demo) throws IOException {
    page.click("#nodes button", "Peer");
    page.click("#operations button", "Switch over");
    assertThat(page.waitFor("#preview", "drover resource switchover Peer pcmk2"))
        .contains("Move peerservice ( pcmk1 -> pcmk2 )");
    page.screenshot("switchover-preview");
    page.click("#confirm:enabled", "");
    page.waitFor("#outcome", "is watched");
    demo.type("stop-service peerservice");
    assertThat(page.waitFor("#outcome .error", "has returned to pcmk1"))
        .contains("peerservice has failed on pcmk2");
    page.screenshot("switchover-returned");
    page.waitFor("[data-key='pcmk2 ctzservice']", "started");
    page.click("#outcome button", "Dismiss");
    page.browser().press("Escape");
  }

  private static void move(ConsolePage page, DemoProcess demo) throws IOException {
    page.click("#nodes button", "Peer");
    page.click("#operations button", "Move");
    assertThat(page.waitFor("#preview", "drover resource move Peer pcmk2"))
        .contains("Move peerservice ( pcmk1 -> pcmk2 )", "Move ctzservice");
    page.screenshot("preview");

    demo.type("resource disable Ctz");
    page.waitFor("[data-key=' VIP2']", "disabled");
    page.waitFor("#changed", "The cluster has changed since this preview");
    page.click("#confirm", "");
    page.waitFor("#changed", "Nothing was changed");
    assertThat(page.waitFor("#preview", "Move peerservice")).doesNotContain("ctzservice");
    waitForPeerOn("pcmk1", page);
    page.screenshot("preview-changed");

    page.click("#confirm:enabled", "");
    page.waitFor("#outcome", "Move Peer");
    waitForPeerOn("pcmk2", page);
    page.screenshot("moved");
    page.click("#outcome button", "Dismiss");
    page.browser().press("Escape");
  }

  private static void whatIf(ConsolePage page) throws IOException {
    // One fault is enough here, and all of them take many seconds.
    page.browser().evaluate("document.getElementById('fault-filter').value = 'pcmk2 loses'");
    page.click("nav a", "What if");
    // The simulation starts from the present state, in which Peer runs on pcmk2.
    assertThat(page.waitFor("#faults tr", "pcmk2 loses power")).contains("moves to pcmk1");
    page.waitFor("#findings .notice", "");
    page.screenshot("what-if");
    assertThat(page.waitFor("#faults", "Incomplete")).doesNotContain("pcmk1 loses power");
    page.click("nav a", "Overview");
  }

  private static void failOver(ConsolePage page, DemoProcess demo) throws IOException {
    if (ConsolePage.takesScreenshots()) {
      demo.type("break-fencing");
    }
    demo.type("kill pcmk2");
    if (ConsolePage.takesScreenshots()) {
      page.waitFor("#nodes .machine.error", "pcmk2");
      page.screenshot("failover");
      demo.type("fix-fencing");
    }
    waitForPeerOn("pcmk1", page);
    page.waitFor("#freshness", "Live");
    assertThat(page.waitFor("#nodes .machine:has([data-key='node pcmk2'])", "last fenced"))
        .contains("No resources");
    page.screenshot("failed-over");
  }

  /** Waits for the answer first, because the panel moves when it grows. */
  private static void unfold(ConsolePage page, String section) throws IOException {
    page.waitFor("#why .sentence", "");
    page.click("#settings summary", section);
  }

  private static void readDetails(ConsolePage page) throws IOException {
    page.click("#nodes h3 button", "pcmk1");
    unfold(page, "Attributes");
    page.waitFor("#settings pre", "note=" + MARKUP);
    page.click("#nodes h3 button", "pcmk2");
    page.waitFor("#past td", "pcmk2");
    page.screenshot("node");
    page.click("#nodes button", "peerservice");
    unfold(page, "Constraints");
    page.waitFor("#settings pre", "Ctz");
    unfold(page, "Parameters");
    page.waitFor("#settings pre", "primitive: peerservice");
    page.screenshot("settings");
    page.click("nav a", "Events");
    page.waitFor("#fencing-list td", "pcmk2");
    page.waitFor("#event-list td", MARKUP);
    page.screenshot("events");
    page.type("#event-filter", "Peer");
    assertThat(page.waitFor("#event-list", "Peer is moved")).doesNotContain("peerservice on");
    page.click("nav a", "Overview");
  }

  private static void flap(ConsolePage page, DemoProcess demo) throws IOException {
    demo.type("resource meta peerservice migration-threshold=100");
    for (int i = 1; i <= (ConsolePage.takesScreenshots() ? 6 : 1); i++) {
      demo.type("stop-service peerservice");
      page.waitFor("[data-key='pcmk1 peerservice'] .warning", "started, " + i + " failure");
    }
  }

  private static void readHistory(ConsolePage page) throws IOException {
    page.click("nav a", "History");
    page.waitFor("#events tr", "it does not answer");
    page.waitFor("#chart [aria-label^='peerservice runs on pcmk1']", "");
    page.screenshot("history");
    page.waitFor("#events tr", "peerservice has failed on pcmk1");
    page.click("#events button", "fence (");
    assertThat(page.waitFor("#answer .sentence", "pcmk2")).contains("fenced");
    page.screenshot("history-why");
    page.browser().evaluate("document.getElementById('until').value = '2001-01-01T00:00'");
    page.click("#fold-history", "");
    page.waitFor("#history-state", "No recorded decision");
  }
}
