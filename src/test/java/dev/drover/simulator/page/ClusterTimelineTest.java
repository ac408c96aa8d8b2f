package dev.drover.simulator.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterActivity;
import dev.drover.protocol.ClusterActivity.Event;
import dev.drover.state.Checkpoint;
import dev.drover.state.EventFact;
import dev.drover.state.EventFact.Kind;
import dev.drover.state.ServiceCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the timeline of a real cluster with events that the simulated daemons do not produce. */
class ClusterTimelineTest {
  private static final long HOUR = 3_600_000;
  private static final long START = 10 * HOUR;
  private static final Checkpoint WEB_ON_A =
      new Checkpoint(
          List.of(
              new Checkpoint.Node("a", true, false, Map.of("web", ServiceCondition.STARTED)),
              new Checkpoint.Node("b", true, false, Map.of())));

  private final List<Event> events =
      new ArrayList<>(List.of(new Event(1, START, false, "first", EventFact.NONE, WEB_ON_A)));

  private static long at(int second) {
    return START + 1000L * second;
  }

  private void add(int second, String text, EventFact fact) {
    events.add(new Event(events.size() + 1, at(second), false, text, fact, null));
  }

  /** Adds a request and its result, whose times come from a clock that is wrong by an offset. */
  private void operate(Task task, String node, int from, int to, Long offset) {
    EventFact request = EventFact.ofService(Kind.OPERATION_REQUESTED, node, "web");
    add(from, "requested", request.withOperation(task, 0, null).withTimes(at(from), null));
    EventFact result =
        EventFact.ofService(Kind.OPERATION_ENDED, node, "web")
            .withOperation(task, 0, ServiceCondition.goalOf(task));
    add(
        to,
        "ended",
        offset == null ? result : result.withTimes(at(from) + offset, at(to) + offset));
  }

  private ClusterActivity activity() {
    List<ClusterActivity.Service> services = List.of(new ClusterActivity.Service("web", "web"));
    return new ClusterActivity("shop", at(100), true, events, services, WEB_ON_A, Map.of(), null);
  }

  private String text() {
    return new ClusterTimeline(activity(), TimelineSelection.ALL, DecisionLookup.NONE)
        .toText()
        .replaceAll(" +", " ");
  }

  @Test
  void wrongClocksOfNodesChangeNeitherOrderNorDowntime() {
    operate(Task.STOP, "a", 10, 12, HOUR);
    operate(Task.START, "b", 13, 17, -HOUR);

    assertThat(text())
        .containsSubsequence("10:00:12.000 stop web a", "10:00:17.000 start web b")
        .endsWith("Downtime: web 7 s\n");
  }

  @Test
  void resultsWithoutTimesLastFromTheirRequests() {
    operate(Task.STOP, "a", 10, 12, null);
    operate(Task.START, "b", 13, 17, null);

    assertThat(text()).endsWith("Downtime: web 7 s\n");
  }

  @Test
  void liveMigrationIsNoOutage() {
    operate(Task.MIGRATE_TO, "a", 10, 20, 0L);
    operate(Task.MIGRATE_FROM, "b", 22, 25, 0L);

    assertThat(text()).endsWith("Downtime: web 0 s\n");
  }

  @Test
  void nothingIsKnownUntilTheCheckpointAfterAnEventOfTheLastRelease() {
    operate(Task.STOP, "a", 10, 12, 0L);
    add(20, "web on a: start succeeded", null);
    assertThat(text()).contains("web on a: start succeeded").endsWith("Downtime: unknown\n");

    events.add(new Event(9, at(30), false, "upgraded", EventFact.NONE, WEB_ON_A));
    assertThat(text())
        .contains("known only from 1970-01-01T10:00:30Z on")
        .endsWith("Downtime: web 0 s\n");
  }

  @Test
  void clockOfTheLeaderThatGoesBackKeepsTheOrder() {
    add(50, "earlier", EventFact.NONE);
    add(20, "later", EventFact.NONE);

    assertThat(text()).contains("gone back by 30 s").containsSubsequence("earlier", "later");
  }

  @Test
  void onlyConsecutiveRepetitionsAreFolded() {
    List.of("same", "same", "same", "other", "same").forEach(text -> add(5, text, EventFact.NONE));

    assertThat(text()).containsSubsequence("same", "(repeated 2 times)", "other", "same");
  }

  @Test
  void textOfEventsStaysText() {
    add(5, "</script>\033[2J", EventFact.NONE);

    assertThat(text()).doesNotContain("\033");
    assertThat(
            new ClusterTimeline(activity(), TimelineSelection.ALL, DecisionLookup.NONE)
                .toPage(List.of()))
        .contains("\\u003c/script>");
  }

  @Test
  void reportKeepsTheStateButNoTextFromBeforeItsPeriod() {
    operate(Task.STOP, "a", 10, 12, 0L);
    operate(Task.START, "b", 60, 62, 0L);

    ClusterActivity recent = activity().since(at(50));

    assertThat(new ClusterTimeline(recent, TimelineSelection.ALL, DecisionLookup.NONE).toText())
        .doesNotContain("first", "stop web")
        .endsWith("Downtime: web 50 s\n");
  }
}
