package dev.drover.fencing.device;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.devices.FenceAgentAction;
import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.FakeFenceAgents;
import dev.drover.fencing.FencingTestSetup;
import dev.drover.model.plan.ExaminationResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that the examination of a device is never in the way of a fencing. */
class DeviceExaminerTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final FencingTestSetup setup = new FencingTestSetup();
  private final FencingDevice device = FencingTestSetup.createDevice("a", "pcmk_host_list", "n1");

  private CompletableFuture<ExaminationResult> examineSilentDevice() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a status", FakeFenceAgents.NEVER_ENDS);
    return new DeviceExaminer(setup.deviceRunner).examine(device, "n1");
  }

  @Test
  void givesWayToAFencing() {
    CompletableFuture<ExaminationResult> result = examineSilentDevice();
    var unused = setup.deviceRunner.run(device, FenceAgentAction.OFF, "n1", TIMEOUT);
    setup.timer.advanceOneHour();
    assertThat(setup.fenceAgents.calls()).contains("0 fence_a status n1", "0 fence_a off n1");
    assertThat(result).isCompletedWithValue(ExaminationResult.GAVE_WAY);
  }

  @Test
  void givesWayToThePowerCheckOfAFencing() {
    CompletableFuture<ExaminationResult> result = examineSilentDevice();
    var unused = setup.deviceRunner.queries().askStatus(List.of(device), "n1");
    assertThat(result).isCompletedWithValue(ExaminationResult.GAVE_WAY);
  }

  @Test
  void silenceFailsButDelaysNoLaterFencing() {
    CompletableFuture<ExaminationResult> result = examineSilentDevice();
    setup.timer.advance(TIMEOUT);
    assertThat(result.getNow(ExaminationResult.PASSED).defects()).hasSize(1);
    assertThat(setup.deviceRunner.queries().hadSilenceWithin(TIMEOUT)).isFalse();
  }

  @Test
  void busyDeviceHasNotFailed() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers("fence_a monitor", FakeFenceAgents.successAfter(40));
    var unused = setup.deviceRunner.test(device, TIMEOUT);
    CompletableFuture<ExaminationResult> result =
        new DeviceExaminer(setup.deviceRunner).examine(device, "n1");
    setup.timer.advanceOneHour();
    assertThat(result).isCompletedWithValue(ExaminationResult.GAVE_WAY);
  }

  @Test
  void asksNothingIfItIsCancelledWhileTheMetadataLoads() {
    setup.fenceAgents.setAnswers("fence_a metadata", FakeFenceAgents.successAfter(1));
    CompletableFuture<ExaminationResult> result = examineSilentDevice();
    setup.deviceRunner.examinations().cancelAll();
    setup.timer.advanceOneHour();
    assertThat(setup.fenceAgents.calls()).isEmpty();
    assertThat(result).isCompletedWithValue(ExaminationResult.GAVE_WAY);
  }

  @Test
  void missingAgentFails() {
    assertThat(new DeviceExaminer(setup.deviceRunner).examine(device, "n1").join().defects())
        .singleElement()
        .asString()
        .contains("not installed");
  }

  @Test
  void everyOutletOfASlowDeviceMustBeOn() {
    setup.addPowerSwitch("a");
    setup.fenceAgents.setAnswers(
        "fence_a status",
        FakeFenceAgents.successAfter(20),
        new FakeFenceAgents.Answer(Duration.ZERO, EndKind.EXITED, 2, ""));
    CompletableFuture<ExaminationResult> result =
        new DeviceExaminer(setup.deviceRunner)
            .examine(FencingTestSetup.createDevice("a", "pcmk_host_map", "n1:1,2"), "n1");
    setup.timer.advanceOneHour();
    assertThat(result.join().defects()).singleElement().asString().contains("reports n1 as off");
  }
}
