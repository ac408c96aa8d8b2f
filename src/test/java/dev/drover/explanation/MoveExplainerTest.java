package dev.drover.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.format.report.StateReferenceCommands;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.ConfigurationOverride.Overrides;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Moves resources that cannot move, and reads why. */
class MoveExplainerTest {
  private static final Instant NOW = Instant.parse("2026-03-01T03:00:00Z");
  private static final String CONFIGURATION =
      """
      nodes: {a: , b: , c: {state: offline}, d: {attributes: {standby: true}}}
      options: {fencing-enabled: false}
      resources:
        - group: site
          members:
            - {primitive: ip, agent: "ocf:acme:ip"}
            - {primitive: web, agent: "ocf:acme:web"}
      constraints:
        - {locate: site, on: a, score: 50}
      """;

  private static Scheduler scheduler;

  @BeforeAll
  static void loadRules() {
    scheduler = SchedulerLoader.create(Path.of("rules"));
  }

  private static String explain(
      String configuration, String node, String score, ConfigurationOverride... earlier)
      throws InputException {
    ClusterState state = ClusterFileReader.read(configuration, "cluster.yaml");
    for (int i = 0; i < 3; i++) {
      state =
          TransitionPreview.create(state, scheduler.decide(state, NOW), List.of(), NOW)
              .stateAfter();
    }
    ConfigurationOverride override = new ConfigurationOverride(Kind.LOCATION, "site", node, score);
    Configuration next =
        new Overrides(Overrides.change(List.of(earlier), List.of(override), 0))
            .apply(state.configuration());
    DecisionExplanation explanation =
        scheduler.decide(new ClusterState(next, state.status()), NOW).explanation();
    return explanation
        .explainMove("site", node, Score.parse(score, Score.ZERO), false)
        .map(StateReferenceCommands::describe)
        .orElse("");
  }

  @Test
  void possibleMoveNeedsNoExplanation() throws InputException {
    assertEquals("", explain(CONFIGURATION, "b", "INFINITY"));
    assertEquals("", explain(CONFIGURATION, "a", "INFINITY"));
    assertEquals("", explain(CONFIGURATION, "a", "-INFINITY"));
  }

  @Test
  void nodeThatIsNotAvailable() throws InputException {
    assertEquals(
        "`site` does not move to `c` for now: c is offline",
        explain(CONFIGURATION, "c", "INFINITY"));
    assertEquals(
        "`site` does not move to `d` for now: d is in standby\nhint: `drover node unstandby d` removes this obstacle",
        explain(CONFIGURATION, "d", "INFINITY"));
  }

  @Test
  void constraintThatIsStronger() throws InputException {
    assertEquals(
        "`site` does not move to `b` for now: the constraint `cli-prefer-web` pins `web` to `a`\nhint: `drover resource clear web` removes this obstacle",
        explain(
            CONFIGURATION + "  - {id: cli-prefer-web, locate: web, on: a, score: INFINITY}\n",
            "b",
            "INFINITY"));
    assertEquals(
        "`site` does not move to `b` for now: the constraint `never` bans it from b",
        explain(
            CONFIGURATION + "  - {id: never, locate: ip, on: b, score: -INFINITY}\n",
            "b",
            "INFINITY"));
    assertEquals(
        "`site` does not move to `b` for now: it is banned from b by a command\nhint: `drover resource clear ip` removes this obstacle",
        explain(
            CONFIGURATION,
            "b",
            "INFINITY",
            new ConfigurationOverride(Kind.LOCATION, "ip", "b", "-INFINITY")));
  }

  @Test
  void resourceThatIsNotManaged() throws InputException {
    String unmanaged =
        CONFIGURATION.replace("- group: site", "- group: site\n    options: {is-managed: false}");
    assertEquals(
        "`site` does not move to `b` for now: the cluster does not manage it (is-managed=false)\nhint: `drover resource meta site is-managed=` removes this obstacle",
        explain(unmanaged, "b", "INFINITY"));
    assertEquals(
        "`site` stays on `a` for now: the cluster does not manage it (is-managed=false)\nhint: `drover resource meta site is-managed=` removes this obstacle",
        explain(
            CONFIGURATION,
            "a",
            "-INFINITY",
            new ConfigurationOverride(Kind.RESOURCE_OPTION, "site", "is-managed", "false")));
  }

  @Test
  void reasonIsThatOfWhy() throws InputException {
    String full = CONFIGURATION.replace("a: , b: ,", "a: , b: {attributes: {maintenance: true}},");
    String obstacle =
        scheduler
            .decide(ClusterFileReader.read(full, "cluster.yaml"), NOW)
            .explanation()
            .explain("site")
            .orElseThrow()
            .nodes()
            .get(1)
            .obstacle();

    assertEquals(
        "`site` does not move to `b` for now: " + obstacle,
        explain(full, "b", "INFINITY").lines().findFirst().orElseThrow());
  }
}
