package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.process.TestPrograms;
import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.task.Task;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the watch for stopped units and the permits of starts, over a real bus. */
@Tag(TestLevel.REAL)
class ForeignStartAgentTest {
  @TempDir Path folder;

  private PrivateBus bus;
  private FakeSystemd systemd;
  private SystemdAgent agent;
  private Path dropIns;

  @BeforeEach
  void startBusAndAgent() throws Exception {
    bus = PrivateBus.start(folder);
    systemd = new FakeSystemd(bus.address()).addUnit("a.service", "inactive dead");
    dropIns = Files.createDirectory(folder.resolve("drop-ins"));
    agent = new SystemdAgent(bus.address(), SystemdAgent.DEFAULT_RECONNECT_TIMEOUT, dropIns);
  }

  @AfterEach
  void close() {
    if (agent != null) {
      agent.close();
      systemd.close();
      bus.close();
    }
  }

  private CompletableFuture<Boolean> watch(String unit) {
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    agent.watch(unit, Map.of(), () -> started.complete(true));
    return started;
  }

  private void run(Task task) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    agent.start(
        new AgentCall(
            AgentId.parse("systemd:a"),
            "a",
            task,
            Duration.ZERO,
            TestPrograms.LONG_TIMEOUT,
            Map.of(),
            Map.of()),
        result::complete);
    TestPrograms.await(result);
  }

  @ParameterizedTest
  @ValueSource(strings = {"active running", "activating start"})
  void noticesAStartWithoutAnySignal(String state) {
    systemd.addUnit("b.service", "failed failed").addUnit("c.service", "active running");
    CompletableFuture<Boolean> stopped = watch("a.service");
    CompletableFuture<Boolean> failed = watch("b.service");
    TestPrograms.await(watch("c.service"));
    assertThat(stopped).isNotDone();

    systemd.addUnit("a.service", state);

    TestPrograms.await(stopped);
    assertThat(failed).isNotDone();
  }

  @Test
  void cancelledWatchNoticesNothing() {
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    agent.watch("a.service", Map.of(), () -> started.complete(true)).cancel();
    run(Task.START);
    systemd.addUnit("c.service", "active running");

    TestPrograms.await(watch("c.service"));

    assertThat(started).isNotDone();
  }

  @ParameterizedTest
  @ValueSource(strings = {"done", "failed"})
  void permitExistsOnlyDuringAStart(String jobResult) {
    Path permit = StartPermits.fileOf(dropIns, "a.service");
    List<String> permitted = new CopyOnWriteArrayList<>();
    systemd.jobResult = jobResult;
    systemd.whenRequested =
        request -> {
          if (request.contains("a.service") && Files.exists(permit)) {
            permitted.add(request);
          }
        };

    run(Task.START);
    assertThat(Files.exists(permit, LinkOption.NOFOLLOW_LINKS)).isFalse();
    systemd.stateAfterJob = "inactive dead";
    run(Task.STOP);

    assertThat(permitted).containsExactly("start a.service replace");
  }

  @Test
  void permitEndsWithTheThreadThatGrantedIt() throws Exception {
    Path permit = StartPermits.fileOf(dropIns, "a.service");
    CompletableFuture<Boolean> wasValid = new CompletableFuture<>();
    Thread granter =
        new Thread(() -> {
          new StartPermits(dropIns).grant("a.service");
          wasValid.complete(Files.exists(permit));
        });
    granter.start();
    granter.join();
    assertThat(TestPrograms.await(wasValid)).isTrue();

    // The kernel removes the thread a moment after Java has seen its end.
    long end = System.nanoTime() + TestPrograms.LONG_TIMEOUT.toNanos();
    while (Files.exists(permit) && System.nanoTime() < end) {
      Thread.onSpinWait();
    }

    assertThat(Files.exists(permit)).isFalse();
  }

  @Test
  void dropInOfTheFormerReleaseIsNoLastingPermit() throws Exception {
    Path former =
        Files.createDirectory(dropIns.resolve("a.service.d")).resolve(UnitDropIns.FORMER_FILE_NAME);
    Files.createFile(former);
    run(Task.START);
    assertThat(former).doesNotExist();

    Files.createFile(former);
    systemd.stateAfterJob = "inactive dead";
    run(Task.STOP);
    assertThat(former).doesNotExist();
  }
}
