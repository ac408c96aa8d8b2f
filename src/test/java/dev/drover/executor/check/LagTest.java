package dev.drover.executor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.ResourceAgent;
import dev.drover.executor.process.TaskTimer;
import dev.drover.model.config.CheckConfig;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests which block times of other nodes count for {@code max-behind}. */
class LagTest {
  @Test
  void blockTimeInTheFutureIsDisregarded() {
    assertThat(isBehind("1001000")).isTrue();
    assertThat(isBehind("1000000000", "1000000")).isTrue();
    assertThat(isBehind("1000000000")).isFalse();
  }

  private static boolean isBehind(String... others) {
    CheckConfig check =
        new CheckConfig("block", Map.of("block-time", "icon", "max-behind", "3min"));
    Lag lag = new Lag(new Host(1_000_000, List.of(others)), check);
    lag.update(() -> BigDecimal.ONE);
    return lag.isBehind();
  }

  private record Host(long currentTimeMillis, List<String> values) implements CheckHost {
    @Override
    public void readOtherNodes(String attribute, Consumer<Optional<OtherNodes>> then) {
      then.accept(Optional.of(new OtherNodes(values, true, List.of())));
    }

    @Override
    public TaskTimer timer() {
      throw new UnsupportedOperationException();
    }

    @Override
    public ResourceAgent.RunningCall read(
        String resource, CheckConfig check, Consumer<CheckReading> then) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void publish(String attribute, String value, Runnable then) {
      throw new UnsupportedOperationException();
    }
  }
}
