package dev.drover.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.drover.cli.common.DecisionFolding.Series;
import dev.drover.recording.Decider;
import dev.drover.recording.RecordingSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DecisionFoldingTest {
  private static RecordingSummary decision(int second, String... changes) {
    return new RecordingSummary(
        "n1",
        second,
        Instant.parse("2026-01-31T03:00:00Z").plusSeconds(second),
        Decider.LEADER,
        null,
        Stream.of(changes).map(text -> new RecordingSummary.Change(text, null)).toList(),
        changes.length,
        List.of(),
        0,
        List.of(),
        null);
  }

  private static Series series(int count, int firstSecond, int lastSecond) {
    return new Series(count, decision(firstSecond).time(), decision(lastSecond).time());
  }

  @Test
  void foldsOnlyImmediateRepetitions() {
    RecordingSummary first = decision(1, "start web on n2");
    RecordingSummary later = decision(30, "start web on n2");
    RecordingSummary other = decision(31, "stop web on n2");

    assertThat(
            DecisionFolding.countRepetitions(
                List.of(
                    first,
                    decision(2, "start web on n2"),
                    decision(3, "start web on n2"),
                    later,
                    other,
                    decision(32))))
        .containsExactly(
            entry(first, series(3, 1, 3)),
            entry(later, series(1, 30, 30)),
            entry(other, series(1, 31, 31)),
            entry(decision(32), series(1, 32, 32)));
  }

  @Test
  void flappingResourceLeavesRoomForOtherDecisions() {
    List<RecordingSummary> all = new ArrayList<>();
    for (int i = 0; i < 248; i++) {
      all.add(decision(10 * i, i == 7 || i == 90 ? "start app on n2" : "recover flappy on n1"));
    }
    var counts = DecisionFolding.countRepetitions(all);
    DecisionFolding.foldRecurrences(counts);
    assertThat(counts)
        .containsExactly(
            entry(all.get(7), series(1, 70, 70)),
            entry(all.get(90), series(1, 900, 900)),
            entry(all.get(247), series(246, 0, 2470)));
    assertThat(counts.get(all.get(247)).describe())
        .isEqualTo("planned 246 times from 2026-01-31T03:00:00.000Z to 2026-01-31T03:41:10.000Z");
  }
}
