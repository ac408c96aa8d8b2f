package dev.drover.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.format.InputException;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterActivity;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowActivity;
import dev.drover.recording.RecordingFormat;
import dev.drover.simulator.page.ClusterTimeline;
import dev.drover.simulator.page.DecisionLookup;
import dev.drover.simulator.page.TimelineSelection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the timeline of a random story has the actions, order and outages that its machines
 * have recorded. {@code -Ddrover.seed=FIRST -Ddrover.seeds=N} draws other stories.
 */
@Tag(TestLevel.SWEEPS)
class TimelineMatchesMachinesTest {
  /** No timeline can know that all times are wrong, or what happens where nothing is monitored. */
  private static final Set<Step.Kind> UNOBSERVABLE =
      Set.of(Step.Kind.JUMP_CLOCK, Step.Kind.MOVE_IF_UNMANAGED);

  private static final AtomicLong SAMPLES = new AtomicLong();
  private static final AtomicLong UNKNOWN_SAMPLES = new AtomicLong();

  /** A timeline that calls everything unknown would never be wrong. */
  @AfterAll
  static void mostOfTheTimeIsKnown() {
    assertThat(UNKNOWN_SAMPLES.get()).isLessThan(SAMPLES.get() / 5);
  }

  static LongStream seeds() {
    long first = Long.getLong("drover.seed", 21);
    return LongStream.range(first, first + Long.getLong("drover.seeds", 30));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void timelineHasWhatTheMachinesDid(long seed) throws IOException, InputException {
    Story drawn = StoryGenerator.generate(seed);
    List<Step> steps =
        drawn.steps().stream().filter(step -> !UNOBSERVABLE.contains(step.kind())).toList();
    try (SimulatedCluster cluster = new SimulatedCluster(drawn.setup(), line -> {})) {
      MachineRecord machines = new MachineRecord(cluster);
      cluster.play(steps, StoryGenerator.LENGTH);
      ClusterTimeline timeline =
          new ClusterTimeline(fetchActivity(cluster), TimelineSelection.ALL, DecisionLookup.NONE);
      String data = JsonObjectWriter.toJsonLine(json -> timeline.write(json, List.of()));
      TimelineJudge judge =
          new TimelineJudge(
              drawn.setup(),
              machines,
              new ObjectMapper().readTree(data),
              cluster.startTime.toEpochMilli());
      assertThat(judge.differences).as("%s", new Story(drawn.setup(), steps)).isEmpty();
      assertThat(judge.matchedActions).isPositive();
      SAMPLES.addAndGet(judge.samples);
      UNKNOWN_SAMPLES.addAndGet(judge.unknownSamples);
    }
  }

  /** Asks all members, as {@code drover history} does. */
  private static ClusterActivity fetchActivity(SimulatedCluster cluster)
      throws IOException, InputException {
    List<CommandResponse> responses = new ArrayList<>();
    for (String member : cluster.setup.memberNames()) {
      cluster.operator.send(member, ShowActivity.VERB, Map.of(), responses::add);
    }
    cluster.time.runFor(Duration.ofSeconds(1));
    List<ClusterActivity> answers = new ArrayList<>();
    for (CommandResponse response : responses) {
      if (response.succeeded()) {
        answers.add(RecordingFormat.decodeBase64(response.text(), "events", ClusterActivity.class));
      }
    }
    return answers.stream().max(ClusterActivity.BY_KNOWLEDGE).orElseThrow();
  }
}
