package dev.drover.executor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.ResourceAgent;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.ManualTimer;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.OperationResult;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a check whose responses are too large for a while, while another node advances. */
class TooLargeResponseTest {
  private static final OperationResult RUNNING = OperationResult.exited(0);

  private final ManualTimer timer = new ManualTimer();
  private final List<String> published = new ArrayList<>();
  private CheckReading reading = new CheckReading(null, BigDecimal.ONE);

  @ParameterizedTest
  @ValueSource(strings = {"advances-within: 30s", "advances-within: 1h, max-behind: 20"})
  void progressIsJudgedOnlyWhileThereAreValues(String limit) throws Exception {
    ResourceChecks checks = start(limit);
    timer.advance(Duration.ofSeconds(7));

    reading = CheckReading.TOO_LARGE;
    published.clear();
    timer.advance(Duration.ofMinutes(10));
    assertThat(checks.applyTo(RUNNING)).isEqualTo(RUNNING);
    assertThat(checks.states("ash").get(0).problem()).contains("exceeds 64 MiB");
    assertThat(published).isEmpty();

    reading = new CheckReading(null, BigDecimal.ONE);
    timer.advance(Duration.ofSeconds(5));
    assertThat(checks.applyTo(RUNNING)).isEqualTo(RUNNING);
    timer.advance(Duration.ofMinutes(1));
    assertThat(checks.applyTo(RUNNING).reason()).startsWith("check `height` failed: the value");
  }

  private ResourceChecks start(String limit) throws Exception {
    String file =
        """
        nodes: [ash, elm]
        resources:
          - primitive: node
            agent: systemd:node
            checks:
              height: {command: height, attribute: height, interval: 5s, failures: 1, %s}
        """
            .formatted(limit);
    ResourceConfig resource =
        ClusterFileReader.read(file, "cluster.yaml").configuration().resources().get(0);
    ResourceChecks checks =
        new ResourceChecks(new Host(), new StartupTimes(), "node", resource.agent(), () -> {});
    checks.start(SettingSet.combine(resource.meta()), false, Duration.ZERO);
    return checks;
  }

  private final class Host implements CheckHost {
    @Override
    public TaskTimer timer() {
      return timer;
    }

    @Override
    public ResourceAgent.RunningCall read(
        String resource, CheckConfig check, Consumer<CheckReading> then) {
      then.accept(reading);
      return () -> {};
    }

    @Override
    public void publish(String attribute, String value, Runnable then) {
      published.add(attribute);
      then.run();
    }

    @Override
    public void readOtherNodes(String attribute, Consumer<Optional<OtherNodes>> then) {
      List<String> heights = List.of(Long.toString(timer.now().toSeconds()));
      then.accept(Optional.of(new OtherNodes(heights, true, List.of())));
    }

    @Override
    public long currentTimeMillis() {
      return timer.now().toMillis();
    }
  }
}
