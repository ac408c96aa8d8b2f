package dev.drover.simulator.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.cli.Drover;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.format.StatePositionFinder;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.policy.Sweeps;
import dev.drover.scheduler.DecisionDetail;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.page.SimulationPage.PageSource;
import dev.drover.simulator.reader.TestScenarioFiles;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the page of {@code drover simulate --output-as=html}, also in a browser. */
@Tag(TestLevel.REAL)
class SimulationPageTest {
  private static final String FAILOVER = "scenarios/validator-pair/active-node-loses-power.yaml";

  private static final String SENTENCE = "document.querySelector('#answer .sentence').textContent";

  @TempDir private Path folder;

  private static String run(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    assertEquals(
        0,
        Drover.run(new PrintWriter(out, true), new PrintWriter(err, true), arguments),
        err::toString);
    return out.toString();
  }

  private static JsonNode readData(String page) throws IOException {
    String start = "id=\"data\">";
    int from = page.indexOf(start) + start.length();
    return new ObjectMapper().readTree(page.substring(from, page.indexOf("</script>", from)));
  }

  /** Starts a browser, or skips the test. */
  private HeadlessBrowser startBrowser() throws IOException {
    Optional<Path> program = HeadlessBrowser.findProgram();
    assumeTrue(program.isPresent(), "no chromium on the path (Debian: apt-get install chromium)");
    return new HeadlessBrowser(program.orElseThrow(), folder.resolve("profile"));
  }

  @Test
  void pageHasTheReasonsAndTheDowntimeOfTheTerminal() throws IOException {
    JsonNode data = readData(run("simulate", "--output-as=html", FAILOVER));
    List<String> terminal = run("simulate", "--show-startup", FAILOVER).lines().toList();

    assertThat(terminal).contains("Downtime: " + data.path("downtime").asText());
    assertThat(data.get("occurrences"))
        .filteredOn(each -> each.get("text").asText().matches("(start|stop) \\w+service"))
        .hasSizeGreaterThan(3)
        .allSatisfy(action ->
            assertThat(terminal)
                .anyMatch(line ->
                    line.contains(action.get("text").asText())
                        && line.endsWith(action.path("reason").asText("no reason"))));
  }

  @Test
  void spansSayWhereServicesRanAndWhatChangedThat() throws IOException {
    JsonNode data = readData(run("simulate", "--output-as=html", FAILOVER));
    List<String> spans = new ArrayList<>();
    for (JsonNode node : data.get("nodes")) {
      for (JsonNode service : node.get("services")) {
        for (JsonNode span : service.get("roles")) {
          if (service.get("name").asText().equals("peerservice") && span.has("state")) {
            spans.add(
                "%s, step %d, from %d: %s"
                    .formatted(
                        node.get("name").asText(),
                        span.get("period").asInt() + 1,
                        span.get("from").asLong(),
                        span.path("cause").asText("as before")));
          }
        }
      }
    }
    assertEquals(
        List.of(
            "pcmk1, step 1, from 13000: start peerservice on pcmk1",
            "pcmk2, step 2, from 43000: start peerservice on pcmk2",
            "pcmk2, step 3, from 44000: as before"),
        spans);
  }

  @Test
  void nodesAreOfflineEvenIfNoMemberIsLeftToNotice() throws IOException {
    JsonNode data =
        readData(
            run(
                "simulate",
                "--output-as=html",
                "scenarios/validator-pair/both-fail-and-return.yaml"));
    List<String> states = new ArrayList<>();
    data.at("/nodes/1/states").forEach(span -> states.add(span.path("state").asText()));
    assertEquals(List.of("online", "OFFLINE", "UNCLEAN (offline)", "online"), states);
  }

  @Test
  void textOfUsersStaysText() throws IOException {
    String name = "</script><script>alert(1)</script>";
    Path cib =
        Files.writeString(
            folder.resolve("cib.xml"),
            """
            <cib><configuration>
              <nodes><node id="1" uname="n1"/></nodes>
              <resources><primitive id="%s" class="ocf" provider="heartbeat" type="Dummy"/></resources>
            </configuration></cib>
            """
                .formatted(name.replace("<", "&lt;")));
    String page = run("simulate", "--output-as=html", "--all-online", cib.toString());
    assertEquals(name, readData(page).at("/nodes/1/services/0/name").asText());
    try (HeadlessBrowser browser = startBrowser()) {
      assertEquals(
          List.of(), browser.open(Files.writeString(folder.resolve("cluster.html"), page)));
      assertEquals(name, browser.evaluate("document.querySelector('.service .name').textContent"));
    }
  }

  @Test
  void severalInputsNeedAFolder() throws IOException {
    String other = "scenarios/validator-pair/standby.yaml";
    StringWriter err = new StringWriter();
    assertEquals(
        64,
        Drover.run(
            new PrintWriter(new StringWriter()),
            new PrintWriter(err, true),
            "simulate",
            "--output-as=html",
            FAILOVER,
            other));
    assertTrue(err.toString().contains("hint: use `--output-dir`"), err::toString);
    run("simulate", "--output-as=html", "--output-dir", folder.toString(), FAILOVER, other);
    assertEquals(
        "standby",
        readData(Files.readString(folder.resolve("standby.html"))).get("title").asText());
  }

  /** Returns the first line of what {@code drover why} prints about the second step. */
  private static String why(String resource) {
    return run("why", resource, FAILOVER, "--at", "2").lines().findFirst().orElseThrow();
  }

  @Test
  void clickAndKeysShowTheReason() throws IOException {
    Path page =
        Files.writeString(
            folder.resolve("page.html"), run("simulate", "--output-as=html", FAILOVER));
    try (HeadlessBrowser browser = startBrowser()) {
      assertEquals(List.of(), browser.open(page));
      browser.click("[aria-label^='peerservice runs on pcmk2, Step 2']");
      assertEquals(why("peerservice").replace("`", ""), browser.evaluate(SENTENCE));
      browser.press("ArrowDown");
      browser.press("Enter");
      assertEquals(why("VIP2").replace("`", ""), browser.evaluate(SENTENCE));
      browser.click("[aria-label^='pcmk1: fence']");
      assertEquals(
          "pcmk1 has to be fenced, because it does not answer.", browser.evaluate(SENTENCE));
      String withoutAnswer =
          """
          [...document.querySelectorAll('[role=gridcell], #events button')].filter((each) => {
            each.click();
            return document.getElementById('answer').textContent.length < 10;
          }).map((each) => each.textContent).join()\
          """;
      assertEquals("", browser.evaluate(withoutAnswer));
    }
  }

  @Test
  void tableHasTheRowsOfTheTerminalAndTheChartHasAKey() throws IOException {
    Path page =
        Files.writeString(
            folder.resolve("page.html"), run("simulate", "--output-as=html", FAILOVER));
    String timesOfRows =
        """
        [...document.querySelectorAll('#events td:first-child')].filter((cell) => cell.offsetParent)
          .filter((cell) => !cell.parentElement.textContent.includes('fence-pcmk'))
          .map((cell) => cell.textContent).join()\
        """;
    try (HeadlessBrowser browser = startBrowser()) {
      assertEquals(List.of(), browser.open(page));
      assertEquals(timesOnTerminal(), browser.evaluate(timesOfRows));
      browser.click("#startup");
      assertThat(browser.evaluate(timesOfRows)).startsWith("0:00:00,0:00:02,0:00:03,");
      assertThat(browser.evaluate("document.getElementById('key').innerText"))
          .contains("offline", "being fenced");
    }
  }

  private String timesOnTerminal() {
    return String.join(
        ",",
        run("simulate", "--timeline", FAILOVER)
            .lines()
            .filter(line -> line.startsWith("0:"))
            .map(line -> line.split(" ", 2)[0])
            .toList());
  }

  /** Opens all pages as frames of one page, which is faster. They contain no explanations. */
  @Test
  void scenariosOfEveryDirectoryOpenWithoutErrorOrRequest() throws IOException, InputException {
    StringBuilder frames = new StringBuilder("<!doctype html>\n");
    try (HeadlessBrowser browser = startBrowser()) {
      Scheduler scheduler = SchedulerLoader.create(Path.of("rules"));
      for (Path file : findScenarios()) {
        Scenario scenario = TestScenarioFiles.read(file);
        List<StepReport> steps =
            ScenarioSimulator.run(
                (state, now) -> {
                  ExecutableDecision plan =
                      scheduler.decideWithAgentCalls(state, now, DecisionDetail.SCORES);
                  return plan.withDecision(
                      plan.decision().withExplanation(DecisionExplanation.NONE));
                },
                scenario);
        String name = file.toString().replaceAll("\\W", "-") + ".html";
        Files.writeString(
            folder.resolve(name),
            SimulationPage.of(
                scenario, steps, new PageSource(List.of(), StatePositionFinder.NONE)));
        frames.append("<iframe src='%s'></iframe>%n".formatted(name));
      }
      assertEquals(List.of(), browser.open(Files.writeString(folder.resolve("all.html"), frames)));
    }
  }

  /** Returns the first scenario of each directory, or all in an exhaustive build. */
  private static List<Path> findScenarios() throws IOException {
    Map<Path, Integer> counts = new HashMap<>();
    try (Stream<Path> files = Files.walk(Path.of("scenarios"))) {
      return files
          .filter(file -> file.toString().endsWith(".yaml") && !file.endsWith("cluster.yaml"))
          .sorted()
          .filter(
              file -> Sweeps.IS_EXHAUSTIVE || counts.merge(file.getParent(), 1, Integer::sum) == 1)
          .toList();
    }
  }
}
