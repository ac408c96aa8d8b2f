package dev.drover.executor.systemd;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobScheduleTest {
  @ParameterizedTest
  @CsvSource({
    "400, 90, true, 300, 395",
    "100, 90, true, 50, 95",
    "100, 5, true, 85, 95",
    "8, 90, true, 4, 6",
    "100, 90, false, 0, 95"
  })
  void leavesTimeToStopAndKillTheJob(
      int timeout, int stopTimeOfJob, boolean mayWait, int stopAt, int killAt) {
    assertThat(JobSchedule.of(ofSeconds(timeout), ofSeconds(stopTimeOfJob), mayWait))
        .isEqualTo(new JobSchedule(ofSeconds(stopAt), ofSeconds(killAt)));
  }

  @Test
  void leavesTimeToStopContainersAfterTheirClientsAreKilled() {
    assertThat(new JobSchedule(ofSeconds(300), ofSeconds(396)).leavingTimeForEngine())
        .isEqualTo(new JobSchedule(ofSeconds(300), ofSeconds(348)));
  }
}
