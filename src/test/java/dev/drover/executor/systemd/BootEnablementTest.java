package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootEnablementTest {
  private Instant now = Instant.EPOCH;
  private String state = "enabled";

  private final ProgramRunner systemctl =
      (program, whenEnded) -> {
        whenEnded.accept(
            new ProgramResult(
                EndKind.EXITED,
                0,
                "UnitFileState=" + state.replace(" & ", "\n"),
                "",
                Duration.ZERO));
        return () -> {};
      };

  private final BootEnablement unit = new BootEnablement("drover.service", systemctl, () -> now);

  @ParameterizedTest
  @CsvSource({
    "enabled, false",
    "static, false",
    "'', false",
    "disabled, true",
    "disabled & WantedBy=site.target, false",
    "enabled-runtime, true"
  })
  void readsTheStateOfTheUnit(String answer, boolean isDisabled) {
    state = answer;
    assertThat(unit.isDisabled()).isEqualTo(isDisabled);
  }

  @Test
  void asksSeldomUnlessTheUnitIsDisabled() {
    assertThat(unit.isDisabled()).isFalse();
    state = "disabled";
    now = now.plusSeconds(5);
    assertThat(unit.isDisabled()).isFalse();
    now = now.plusSeconds(30);
    assertThat(unit.isDisabled()).isTrue();
    state = "enabled";
    now = now.plusSeconds(5);
    assertThat(unit.isDisabled()).isFalse();
  }
}
