package dev.drover.daemon.idle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.drover.cli.common.JavaProgram;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.levels.TestLevel;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(TestLevel.REAL)
class JvmHeapTest {

  /** Lets the heap grow, waits until it has shrunk, and prints the number of full collections. */
  static final class Measurement {
    private static final long SMALL_BYTES = 100 << 20;
    private static final List<byte[]> LIVE_DATA = new ArrayList<>();

    public static void main(String[] args) {
      System.out.println(JvmHeap.find().map(Measurement::growAndShrink).orElse("left alone"));
    }

    private static String growAndShrink(Heap heap) {
      Stream.generate(() -> new byte[1 << 10]).limit(150 << 10).forEach(LIVE_DATA::add);
      assertThat(heap.size()).isGreaterThan(SMALL_BYTES);
      // What remains is spread over all regions, so that a marking alone frees none.
      for (int i = 0; i < LIVE_DATA.size(); i++) {
        LIVE_DATA.set(i, LIVE_DATA.get(i - i % 20));
      }
      heap.beginCollection();
      await().atMost(Duration.ofMinutes(2)).until(() -> heap.size() < SMALL_BYTES);
      return ManagementFactory.getGarbageCollectorMXBeans().stream()
          .filter(collector -> collector.getName().equals("G1 Old Generation"))
          .map(collector -> collector.getCollectionCount() + " full collections")
          .findFirst()
          .orElseThrow();
    }
  }

  private static String measureAsDaemon(String userOptions) throws Exception {
    String script =
        """
        cache=/nonexistent no_spawn_helper= version=25 DROVER_JAVA_OPTIONS='%s'
        . packaging/launcher.sh
        choose_options daemon
        exec "$0" $options $DROVER_JAVA_OPTIONS "$@"
        """
            .formatted(userOptions);
    List<String> command =
        List.of(
            "sh",
            "-c",
            script,
            JavaProgram.find(),
            "-cp",
            System.getProperty("java.class.path"),
            Measurement.class.getName());
    TimeLimitedProgram.Result result =
        TimeLimitedProgram.run(command, new byte[0], Duration.ofMinutes(5));
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.output().strip();
  }

  @Test
  void heapGrowsAndShrinksWithoutAFullCollection() throws Exception {
    assertThat(measureAsDaemon("")).isEqualTo("0 full collections");
  }

  @Test
  void userCanSelectAnotherCollector() throws Exception {
    assertThat(measureAsDaemon("-XX:-UseSerialGC -XX:+UseParallelGC")).isEqualTo("left alone");
  }

  @Test
  void heapOfAnotherProgramIsLeftAlone() {
    assertThat(JvmHeap.find()).isEmpty();
  }
}
