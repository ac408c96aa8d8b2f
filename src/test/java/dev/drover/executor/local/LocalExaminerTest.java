package dev.drover.executor.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.AgentCall;
import dev.drover.executor.compose.ComposeExaminer;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.signer.OpaqueServices;
import dev.drover.model.AgentId;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NoticeKind;
import dev.drover.model.task.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Examines real agents, commands and files. */
@Timeout(60)
class LocalExaminerTest {
  private static final AgentId AGENT = AgentId.parse("ocf:test:db");

  @TempDir Path folder;

  private List<Defect> examine(ExaminationKind kind, Map<String, String> parameters) {
    try (LocalExaminer examiner =
        new LocalExaminer(folder, null, folder, new OpaqueServices(), InstantSource.system())) {
      return examiner
          .examine(
              new Examination(
                  new ExaminationSubject(kind, "db", "own"), AGENT, parameters, Map.of()),
              false)
          .join()
          .defects();
    }
  }

  private void writeScript(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void agentReportsAFaultAndANoticeWithoutItsSecret() throws IOException {
    writeScript(
        "resource.d/test/db",
        """
        #!/bin/sh
        echo "drover-notice:$1 saw $OCF_RESKEY_password"
        echo "ocf-exit-reason:$OCF_RESKEY_password is wrong" >&2
        exit 6
        """);
    Path secret = Files.writeString(folder.resolve("secret"), "hunter22\n");
    assertThat(examine(ExaminationKind.VALIDATION, Map.of("password", "secret-file:" + secret)))
        .containsExactly(
            Defect.of("*** is wrong"), new Defect("validate-all saw ***", List.of(), true));
  }

  @Test
  void outageAndObstacleAreNoticesForOlderMembers() throws IOException {
    writeScript(
        "resource.d/test/db",
        """
        #!/bin/sh
        echo "drover-switchover-obstacle:$OCF_RESKEY_password is rejected"
        echo "drover-outage:commits wait"
        """);
    assertThat(examine(ExaminationKind.VALIDATION, Map.of("password", "hunter22")))
        .containsExactly(
            Defect.ofNotice(NoticeKind.OUTAGE, "commits wait"),
            Defect.ofNotice(NoticeKind.SWITCHOVER_OBSTACLE, "*** is rejected"))
        .allMatch(Defect::notice);
  }

  @Test
  void agentNeedsItsInterpreter() throws IOException {
    writeScript("resource.d/test/db", "#!/no/python\n");
    assertThat(examine(ExaminationKind.AGENT, Map.of()))
        .map(Defect::reason)
        .containsExactly("the interpreter `/no/python` does not exist");
  }

  @Test
  void secretFileNeedsALine() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "");
    Map<String, String> parameters = Map.of("password", "secret-file:" + secret);
    assertThat(examine(ExaminationKind.SECRETS, parameters))
        .map(Defect::reason)
        .singleElement()
        .asString()
        .endsWith(": " + secret);
    Files.writeString(secret, "hunter22");
    assertThat(examine(ExaminationKind.SECRETS, parameters)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cat /no/disk/key",
        "test -r /no/disk/key",
        "echo No /no/disk/key or /run/no.pid, see /bin/sh. >&2; false"
      })
  void checkNamesTheFileThatADiskMayProvide(String command) {
    assertThat(examine(ExaminationKind.CHECK, Map.of("command", command)))
        .flatMap(Defect::missingPaths)
        .containsExactly("/no/disk/key");
  }

  @Test
  void composeReadsAProjectAgainOnlyAfterAChangeOrOnRequest() throws IOException {
    Path file = Files.createDirectory(folder.resolve("app")).resolve("compose.yaml");
    writeScript("bin/docker", "#!/bin/sh\n[ $2 = version ] || . " + file + "\n");
    AgentCall call =
        new AgentCall(
            AgentId.parse("compose:app"),
            "app",
            Task.VALIDATE_ALL,
            Duration.ZERO,
            Duration.ofSeconds(30),
            Map.of("file", file.toString()),
            Map.of());
    ComposeExaminer examiner =
        new ComposeExaminer(List.of(folder.resolve("bin")), InstantSource.fixed(Instant.EPOCH));
    try (LocalProgramRunner programs = new LocalProgramRunner(ProcessLimits.defaults(1))) {
      assertThat(examiner.examine(call, programs, false).orElseThrow().missingPaths())
          .contains(file.toString());
      FileTime written = Files.getLastModifiedTime(Files.writeString(file, "exit 0"));
      assertThat(examiner.examine(call, programs, false)).isEmpty();
      Files.setLastModifiedTime(Files.writeString(file, "echo hunter22 >&2; exit 1"), written);
      assertThat(examiner.examine(call, programs, false)).isEmpty();
      assertThat(examiner.examine(call, programs, true).orElseThrow().reason())
          .endsWith("config` fails")
          .doesNotContain("hunter22");
      Files.setLastModifiedTime(Files.writeString(file, "exit 0"), FileTime.from(Instant.EPOCH));
      assertThat(examiner.examine(call, programs, false)).isEmpty();
      Files.writeString(file, "exit 1");
      assertThat(examiner.examine(call, programs, false)).isPresent();
    }
  }

  @ParameterizedTest
  @CsvSource({"no-such-nic, 6, true", "lo, 1, false", "'', 1, true", "'', 5, false"})
  void addressTellsAMissingInterfaceFromOtherFaults(
      String nic, int exitCode, boolean lacksInterface) throws IOException {
    writeScript("resource.d/test/db", "#!/bin/sh\nexit " + exitCode);
    assertThat(examine(ExaminationKind.VALIDATION, Map.of("ip", "192.0.2.1", "nic", nic)))
        .map(Defect::lacksInterface)
        .containsExactly(lacksInterface);
  }

  @Test
  void longOutputDoesNotEndWithHalfOfASecret() {
    String command = "echo %s hunter22 >&2; false".formatted("x".repeat(493));
    assertThat(examine(ExaminationKind.CHECK, Map.of("command", command)))
        .singleElement()
        .asString()
        .contains("x …")
        .doesNotContain("hunt");
  }
}
