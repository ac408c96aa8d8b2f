package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.ClusterAccessBinding;
import dev.drover.cli.common.SiteOption;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.OperatorRole;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Uses the console in Chromium, with simulated daemons. */
@Tag(TestLevel.REAL)
class OverviewPageTest extends FiveServiceCluster {
  private static final String ROWS = "#services tbody tr";
  private static final String WORST_PROBLEM = "#problems .line.error:first-child";
  private static final String SITE_OPTION = " --site 'my site.yaml'";

  private final List<Throwable> errors = new CopyOnWriteArrayList<>();
  private UninterruptedAccess access;
  private ConsolePage page;
  private Console console;

  @BeforeEach
  void startBrowser() throws IOException {
    access = new UninterruptedAccess(cluster.access());
    page = new ConsolePage(folder);
  }

  @AfterEach
  void stopBrowser() throws Exception {
    if (page != null) {
      page.close();
    }
    if (console != null) {
      console.close();
    }
    access.awaitIdle();
    assertThat(errors).isEmpty();
  }

  private void open(String operator, String view) throws Exception {
    Path site = folder.resolve(operator + ".yaml");
    CommandLine command = new CommandLine(CommandSpec.create());
    ClusterAccessBinding.bind(command, access);
    console =
        new Console(
            SiteOption.of(site, command.getCommandSpec()),
            List.of("--site", "my site.yaml"),
            0,
            new PrintWriter(new StringWriter()),
            errors::add);
    page.browser().open(console.address() + "#" + view, console.address());
    page.waitFor("#freshness", "Live");
  }

  /** Waits for the explanation, because the simulated daemons send no status meanwhile. */
  private void inspect(String selector, String name) throws IOException {
    page.click(selector, name);
    page.waitFor("#why[aria-busy=false] .sentence", name);
  }

  @Test
  void failoverShowsEveryServiceAndTheWorstProblemWithoutScrolling() throws Exception {
    open("ann", "overview");
    assertThat(page.waitFor(ROWS, "shop")).contains("running", "node1", " ago", "yes");
    page.screenshot("five-services");

    loseNodeWithoutFencing();
    page.waitFor(WORST_PROBLEM, "");
    page.waitFor("#problems", "the switch is broken");
    for (String service : SERVICES) {
      assertThat(page.waitFor(ROWS, service)).contains("unknown", "node1 (last seen)");
    }
    assertEverythingIsInView();
    page.screenshot("five-services-lost");
    openProblem();

    page.click(ROWS + " .place", "");
    page.waitFor("#why .sentence", "shop");
    assertThat(page.countInView(ROWS)).isEqualTo(SERVICES.size());
    page.screenshot("five-services-why");
    page.browser().press("Escape");
    page.waitFor("#services :focus", "shop");

    repairFencing();
    page.waitFor(ROWS + ":last-child .place", "node2");
    page.waitFor(ROWS + ":last-child .badge", "running");
    assertThat(page.countInView(ROWS)).isEqualTo(SERVICES.size());
    page.screenshot("five-services-moved");
    page.setScreen(390, 800, "light");
    assertThat(page.browser().evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .isEqualTo("true");
    assertThat(page.browser().findProblems(console.address())).isEmpty();
  }

  private void assertEverythingIsInView() throws IOException {
    assertThat(page.browser().evaluate("`${innerWidth}x${innerHeight} at ${scrollY}`"))
        .isEqualTo("1280x800 at 0");
    assertThat(page.countInView(ROWS)).isEqualTo(SERVICES.size());
    assertThat(page.countInView(WORST_PROBLEM)).isOne();
    String tallest =
        "Math.max(...[...document.querySelectorAll('.line')].map((line) => line.offsetHeight))";
    assertThat(Integer.parseInt(page.browser().evaluate(tallest))).isLessThan(40);
  }

  /** An opened problem stays open when the overview is drawn again. */
  private void openProblem() throws IOException {
    page.click(".line summary", "could not be fenced");
    assertThat(page.waitFor(".line[open] .command code", "drover ")).endsWith(SITE_OPTION);
    page.browser().evaluate("import('./overview.js').then((view) => view.updateOverview())");
    page.waitFor(".line[open]", "");
  }

  @Test
  void standbyOfTheLastNodeSaysFirstThatEveryServiceStops() throws Exception {
    open("ann", "overview");
    inspect(ROWS, "mail");
    page.click("#operations button", "Disable");
    assertThat(page.waitFor("#preview", "drover resource disable mail" + SITE_OPTION))
        .startsWith("mail would stop");
    page.click("#cancel", "");

    run("node standby node2 --wait=1min");
    page.waitFor("#nodes .badge", "standby");
    inspect("#nodes h3 button", "node1");
    page.clickDuring(
        "import('./inspector.js').then((view) => view.updateInspector())",
        "#operations button",
        "Standby");
    assertThat(page.waitFor("#preview", "drover node standby node1"))
        .startsWith("Every service would stop: shop, database, mail, queue and wiki.");
    page.screenshot("last-standby");
    page.click("#confirm", "");
    assertThat(page.waitFor("#outcome", "node1 is in standby.")).doesNotContain("index");
  }

  @Test
  void outcomeOfASwitchoverAppearsInEveryViewAndPage() throws Exception {
    open("ann", "overview");
    inspect(ROWS, "mail");
    page.click("#operations button", "Switch over");
    page.waitFor("#preview", "drover resource switchover mail node2");
    page.click("#confirm", "");
    page.waitFor("#outcome", "In progress");
    page.click("nav a", "Events");
    page.click("#outcome button", "Dismiss");
    page.waitFor("body:has(#switchovers:empty)", "");

    cluster.waitUntil("mail moves", () -> Files.exists(folder.resolve("services/mail.node2")));
    pause(Duration.ofMinutes(2));
    assertThat(page.waitFor("#outcome", "Done")).contains("Switchover of mail to node2");
    page.browser().open("about:blank", "about:blank");
    page.browser().open(console.address(), console.address());
    page.click("#outcome .ok button", "Dismiss");
    page.waitFor("body:has(#switchovers:empty)", "");
  }

  @Test
  void whatIfCountsTimeFromItsStart() throws Exception {
    run("node standby node2 --wait=1min");
    open("ann", "overview");
    page.browser().evaluate("document.getElementById('fault-filter').value = 'node1 loses power'");
    page.click("nav a", "What if");
    assertThat(page.waitFor("#faults tr", "node1 loses power"))
        .containsPattern("fenced at 0:\\d\\d:\\d\\d")
        .doesNotContainPattern("\\d\\dZ");
  }

  @Test
  void readerGetsNoSimulationAndAllTimesInUtc() throws Exception {
    cluster.addOperator("reader", OperatorRole.READ);
    page.browser().call("Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Tokyo"));
    open("reader", "what-if");
    page.waitFor(ROWS, "shop");
    assertThat(page.waitFor("nav", "Overview")).doesNotContain("What if");
    assertThat(callCommon("timeText('2001-02-03T04:05:06.789Z')"))
        .isEqualTo("2001-02-03 04:05:06Z");
    assertThat(
            callCommon(
                "withSite(`drover why 'a && drover b' && ssh a drover status && drover rules show a && drover status`)"))
        .isEqualTo(
            "drover why 'a && drover b'%1$s && ssh a drover status && drover rules show a && drover status%1$s"
                .formatted(SITE_OPTION));
  }

  private String callCommon(String call) throws IOException {
    return page.browser()
        .evaluate("import('./common.js').then((common) => common.%s)".formatted(call));
  }
}
