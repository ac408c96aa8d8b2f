package dev.drover.fencing.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.levels.TestLevel;
import dev.drover.transport.TestPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the installed {@code fence_ifmib} against a {@code snmpd} that has one imaginary port. */
@Tag(TestLevel.REAL)
class SnmpSecretsTest {
  private static final String SWITCH =
      """
      agentAddress udp:127.0.0.1:%d
      rwcommunity "%s" 127.0.0.1
      createUser fencer SHA "%2$s" AES "private %2$s"
      rwuser fencer priv
      override -rw .1.3.6.1.2.1.2.2.1.7.4242 integer 1
      """;

  /** Records its arguments and its home directory, and runs the program of its own name. */
  private static final String RECORDER =
      """
      #!/bin/sh
      echo "$*" >>"${0%/*}/arguments"
      echo "$HOME" >"${0%/*}/home"
      exec "/usr/bin/${0##*/}" "$@"
      """;

  @TempDir Path folder;
  private int port;
  private Process server;

  private void startSwitch(String secret) throws Exception {
    for (String program : List.of("sbin/fence_ifmib", "sbin/snmpd", "bin/snmpget")) {
      assumeTrue(Files.isExecutable(Path.of("/usr", program)), program + " is not installed");
    }
    port = TestPorts.reserve(1);
    Path configuration =
        Files.writeString(
            folder.resolve("switch.conf"),
            SWITCH.formatted(port, secret.replaceAll("[\"\\\\]", "\\\\$0")));
    ProcessBuilder builder =
        new ProcessBuilder(
            "/usr/sbin/snmpd",
            "-f",
            "-Lo",
            "-C",
            "-c",
            configuration.toString(),
            "-I",
            "override,vacm_conf,usmConf");
    builder.environment().putAll(Map.of("SNMP_PERSISTENT_DIR", folder.toString(), "MIBS", ""));
    // The programs repeat their first request until the server listens.
    server =
        builder.redirectErrorStream(true).redirectOutput(folder.resolve("log").toFile()).start();
  }

  @AfterEach
  void stopSwitch() throws Exception {
    if (server != null) {
      server.destroyForcibly().waitFor();
    }
  }

  private FenceAgentResult run(String action, Map<String, String> stated) {
    Map<String, String> parameters =
        new HashMap<>(
            Map.of("ip", "127.0.0.1", "ipport", "" + port, "plug", "4242", "power_wait", "0"));
    parameters.putAll(stated);
    try (LocalProgramRunner programs = new LocalProgramRunner(TestPrograms.LIMITS)) {
      return TestPrograms.await(
          new FenceAgentProgram(FenceAgentProgram.DEFAULT_FOLDERS, programs)
              .run(
                  new FenceAgentCall(
                      "fence_ifmib", action, parameters, TestPrograms.LONG_TIMEOUT)));
    }
  }

  private void assertFencesWithoutSecret(Map<String, String> credentials) throws Exception {
    Map<String, String> parameters = new HashMap<>(credentials);
    for (String program : List.of("snmpget", "snmpset")) {
      Path recorder = TestPrograms.writeExecutable(folder.resolve(program), RECORDER);
      parameters.put(program + "_path", recorder.toString());
    }
    FenceAgentResult result = run("off", parameters);
    assertThat(result.hasSucceeded()).as(result.toString()).isTrue();
    assertThat(folder.resolve("arguments"))
        .content()
        .contains("4242 i 2")
        .doesNotContain("hunter2");
    assertThat(Path.of(Files.readString(folder.resolve("home")).strip())).doesNotExist();
    assertThat(run("status", credentials).isStatusOff()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"hunter2-hunter2", "hunter2 #a $b;*", "#hunter2-hunter2"})
  void communityIsWithheld(String secret) throws Exception {
    startSwitch(secret);
    assertFencesWithoutSecret(Map.of("community", secret));
  }

  @ParameterizedTest
  @ValueSource(strings = {"hunter2-hunter2", "hunter2 #a $b;*", "#hunter2\"a\\b"})
  void passwordsAreWithheld(String secret) throws Exception {
    startSwitch(secret);
    assertFencesWithoutSecret(
        Map.of(
            "snmp_version", "3",
            "username", "fencer",
            "password", secret,
            "snmp_auth_prot", "SHA",
            "snmp_priv_passwd", "private " + secret,
            "snmp_priv_prot", "AES"));
  }
}
