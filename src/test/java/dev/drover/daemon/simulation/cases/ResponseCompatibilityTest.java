package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.command.agents.AgentToolHandler;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.protocol.ResponseData.CommittedChange;
import dev.drover.protocol.ResponseData.ConfigurationState;
import dev.drover.protocol.TypedResults;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pins what the commands and nodes of release 0.7.0 read in a response. */
@Tag(TestLevel.SWEEPS)
class ResponseCompatibilityTest {
  private final ScriptedCluster cluster = ScriptedCluster.started(2);

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** Sends a request to a member that has to forward it. */
  private CommandResponse send(OperatorRequest request) {
    return cluster.sendTo(
        cluster.awaitFollower(), request.encode().verb(), request.encode().arguments().values());
  }

  private PreviewConfiguration preview(ConfigurationOverride... changes) {
    return new PreviewConfiguration(
        new ConfigurationFile("c.yaml", cluster.configuration(), false, false),
        List.of(changes),
        false);
  }

  private static void assertMatches(String pattern, CommandResponse response) {
    assertTrue(response.text().matches(pattern), response::text);
  }

  @Test
  void previewsKeepTheirData() throws IOException {
    PreviewConfiguration standby =
        preview(new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "n1", "standby", "on"));
    PreviewConfiguration disable =
        preview(new ConfigurationOverride(Kind.RESOURCE_OPTION, "web", "target-role", "Stopped"));

    assertThat(send(standby).result().preview().forecast().basis()).isNotEmpty();
    assertEquals(new ChangePreview(false, List.of(), List.of()), withoutForecast(send(preview())));
    assertThat(send(disable).result().preview().disturbed()).contains("web");
  }

  private static ChangePreview withoutForecast(CommandResponse response) {
    ChangePreview preview = response.result().preview();
    return new ChangePreview(preview.hasActions(), preview.disturbed(), preview.warnings());
  }

  @Test
  void changesKeepTheirIndexAndComment() throws IOException {
    List<ConfigurationOverride> overrides =
        List.of(
            new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "n2", "standby", "on"),
            new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "batch-limit", "5"),
            new ConfigurationOverride(Kind.LOCATION, "web", "n2", "INFINITY"));
    send(new OverrideConfiguration(overrides.get(0)));
    send(new OverrideConfiguration(overrides.get(1)));
    CommandResponse move = send(new OverrideConfiguration(overrides.get(2)));
    CommittedChange change = move.result().change();
    String comment =
        """
        # Overrides set by commands:
        # - `standby` of n2 is `on`
        # - the option `batch-limit` is `5`
        # - web is moved to n2\
        """;

    assertEquals(Long.toString(change.index()), send(new ShowConfigurationIndex()).text());
    CommandResponse shown = send(new ShowConfiguration());
    assertEquals(cluster.configuration() + comment, shown.text());
    assertEquals(shown.text(), send(new ShowConfiguration(true)).text());
    assertEquals(
        new ConfigurationState(
            change.index(),
            comment.length(),
            overrides.stream().map(ConfigurationOverride::withoutSecret).toList(),
            List.of()),
        shown.result().configuration());
    CommandResponse unknown = cluster.send("later", Map.of());
    assertTrue(unknown.result().isUnknownCommand());
  }

  @Test
  void eventsAreTheSameInTheDataAndInTheText() {
    CommandResponse response = send(new ShowEvents(0, true, true));

    assertMatches("(\\d+ \\d{4}-\\S+Z [-!]\\S* .+\n?)+", response);
    assertThat(response.result().events())
        .isEqualTo(TypedResults.eventsIn(CommandResponse.ok(response.text())));
  }

  @Test
  void valuesOfAnAttributeAreInTheDataAndInTheText() {
    cluster.succeed("attribute-set", Map.of("node", "n2", "name", "height", "value", "17"));

    CommandResponse response =
        cluster.send(
            AgentToolHandler.VERB, Map.of("do", "get-all", "name", "height", "node", "n1"));

    assertEquals("name=\"height\" host=\"n2\" value=\"17\"", response.text());
    assertEquals(Map.of("n2", "17"), response.result().valuesByNode());
  }

  @Test
  void statusKeepsItsJsonAndItsTitles() throws IOException {
    assertMatches("(?s).*\"problems\".*", send(new ShowStatus(true, false, true, null)));

    assertMatches("(?s).*Leader: n\\d .*: follower.*", send(ShowStatus.full(false)));
    assertMatches(
        "(?s).*\"state\" : \"coordinates\".*", cluster.send("status", Map.of("as", "json")));
    Runnable restore = cluster.cutPower("n2");
    cluster.awaitLog("n1 continues alone");
    cluster.awaitStatus("n2: unreachable");
    assertMatches(
        "(?s).*\"state\" : \"not reached\".*", cluster.send("status", Map.of("as", "json")));
    restore.run();
    cluster.awaitAllOnline();
    cluster.runFor(Duration.ofSeconds(60));

    assertMatches(
        "(?s).*\nCluster Summary:\n  .*\nFull List of Resources:\n  .*\nFencing History:\n  .*\nDaemon Status:\n  .*",
        send(ShowStatus.full(false)));
  }
}
