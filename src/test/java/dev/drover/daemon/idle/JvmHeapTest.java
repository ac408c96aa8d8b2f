package dev.drover.daemon.idle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.JavaProgram;
import dev.drover.executor.process.TimeLimitedProgram;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class JvmHeapTest {

  /** Prints the megabytes of the young generation's eden: active, quiet, and active again. */
  static final class Measurement {
    private static final List<byte[]> LIVE_DATA = new ArrayList<>();

    public static void main(String[] args) {
      Stream.generate(() -> new byte[1 << 10]).limit(36 << 10).forEach(LIVE_DATA::add);
      Heap heap = JvmHeap.find().orElseThrow();
      for (boolean isActive : List.of(true, false, true)) {
        heap.allowGrowth(isActive);
        heap.collect();
        ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getName().equals("Eden Space"))
            .forEach(eden -> System.out.println(eden.getUsage().getCommitted() >> 20));
      }
    }
  }

  @Test
  void youngGenerationGrowsAndShrinksWithTheOptionsOfTheLauncher() throws Exception {
    String script =
        "cache=/nonexistent no_spawn_helper=; . packaging/launcher.sh; choose_options daemon; exec \"$0\" $options \"$@\"";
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
    List<Integer> sizes = result.output().lines().map(Integer::valueOf).toList();
    assertThat(sizes.get(0)).isGreaterThan(30);
    assertThat(sizes.get(1)).isLessThan(15);
    assertThat(sizes.get(2)).isGreaterThan(30);
  }

  @Test
  void heapOfAnotherProgramIsLeftAlone() {
    assertThat(JvmHeap.find()).isEmpty();
  }
}
