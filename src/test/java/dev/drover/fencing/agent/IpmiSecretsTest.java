package dev.drover.fencing.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.TestPrograms;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.levels.TestLevel;
import dev.drover.transport.TestPorts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the installed {@code fence_ipmilan} and {@code ipmitool} against OpenIPMI's simulator. */
@Tag(TestLevel.REAL)
class IpmiSecretsTest {
  private static final String PASSWORD = "hunter2";
  private static final String KEY = "a1b2c3d4e5f60a1b2c3d4e5f6a1b2c0a";

  /** The machine's power. It records the command lines of the programs that wait for it. */
  private static final String POWER =
      """
      #!/bin/sh
      pgrep -af -- '-H 127.0.0.1 -p %d ' >>"$0.commands"
      case "$1" in
        get) echo "power:$(cat "$0.state")" ;;
        set) echo "$3" >"$0.state" ;;
      esac
      """;

  private static final String CONTROLLER =
      """
      name "node"
      set_working_mc 0x20
      startlan 1
        addr 127.0.0.1 %d
        priv_limit admin
        allowed_auths_admin md5
        guid a123456789abcdefa123456789000001
        %s
      endlan
      chassis_control "%s"
      user 2 true "admin" "initial" admin 10 md5
      """;

  @TempDir Path folder;
  private int port;
  private Process controller;

  private void startController(String password, boolean hasKey) throws Exception {
    for (String program :
        List.of("sbin/fence_ipmilan", "bin/ipmitool", "bin/ipmi_sim", "bin/sudo")) {
      assumeTrue(Files.isExecutable(Path.of("/usr", program)), program + " is not installed");
    }
    port = TestPorts.reserve(1);
    Path power = TestPrograms.writeExecutable(folder.resolve("power"), POWER.formatted(port));
    Files.writeString(folder.resolve("power.state"), "1\n");
    Files.writeString(
        folder.resolve("lan.conf"),
        CONTROLLER.formatted(port, hasKey ? "bmc_key " + KEY : "", power));
    Files.writeString(
        folder.resolve("commands"),
        "mc_setbmc 0x20\nmc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02\nmc_enable 0x20\n");
    // ipmitool repeats its first request until the simulator listens.
    controller =
        new ProcessBuilder("ipmi_sim", "-c", "lan.conf", "-f", "commands", "-s", ".", "-n")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    setPassword(password, hasKey ? " -y " + KEY : "");
  }

  /** Sends the request "Set User Password", because the simulator's file can hold no space. */
  private void setPassword(String password, String options) throws Exception {
    byte[] padded = Arrays.copyOf(password.getBytes(StandardCharsets.UTF_8), 16);
    String command =
        "ipmitool -I lanplus -C 3 -H 127.0.0.1 -p %d -U admin -P initial%s raw 6 0x47 2 2 %s"
            .formatted(
                port, options, HexFormat.ofDelimiter(" ").withPrefix("0x").formatHex(padded));
    assertThat(new ProcessBuilder(command.split(" ")).start().waitFor()).isZero();
  }

  @AfterEach
  void stopController() throws Exception {
    if (controller != null) {
      controller.destroyForcibly().waitFor();
    }
  }

  private FenceAgentResult run(String agent, String action, Map<String, String> stated) {
    Map<String, String> parameters =
        new HashMap<>(
            Map.of(
                "ip",
                "127.0.0.1",
                "ipport",
                "" + port,
                "username",
                "admin",
                "lanplus",
                "1",
                "cipher",
                "3",
                "power_wait",
                "0"));
    parameters.putAll(stated);
    try (LocalProgramRunner programs = new LocalProgramRunner(TestPrograms.LIMITS)) {
      return TestPrograms.await(
          new FenceAgentProgram(FenceAgentProgram.DEFAULT_FOLDERS, programs)
              .run(new FenceAgentCall(agent, action, parameters, TestPrograms.LONG_TIMEOUT)));
    }
  }

  /** Turns the machine off, and returns the command lines that the controller has seen. */
  private String assertFencesWithoutSecret(String agent, Map<String, String> parameters)
      throws Exception {
    FenceAgentResult result = run(agent, "off", parameters);
    assertThat(result.hasSucceeded()).as(result.toString()).isTrue();
    assertThat(folder.resolve("power.state")).hasContent("0");
    // By now ipmitool has overwritten the values of these options, but not their names.
    String commands =
        Files.readString(folder.resolve("power.commands")).replace("-P " + AgentInput.WITHHELD, "");
    assertThat(commands).contains("chassis power off").doesNotContain(" -P ", " -y ", PASSWORD);
    Files.writeString(folder.resolve("power.state"), "1\n");
    return commands;
  }

  private Path writeOwnTool() {
    return TestPrograms.writeExecutable(
        folder.resolve("own-tool"), "#!/bin/sh\nenv -i /usr/bin/ipmitool \"$@\"\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PASSWORD,
        "a 'b' $c `d` ;*",
        "-E %s\\n \"x\"y",
        " p\u00e4ss#\u20ac",
        "sixteen-letters!"
      })
  void anyPasswordArrivesByBothRoutes(String password) throws Exception {
    startController(password, false);
    assertFencesWithoutSecret("fence_ipmilan", Map.of("password", password));
    String tool = writeOwnTool().toString();
    assertThat(
            assertFencesWithoutSecret(
                "fence_ipmilan", Map.of("password", password, "ipmitool_path", tool)))
        .contains(tool);
  }

  @Test
  void passwordMayContainATab() throws Exception {
    startController("a\tb", false);
    assertFencesWithoutSecret("fence_ipmilan", Map.of("password", "a\tb"));
  }

  @Test
  void sudoIsStillUsed() throws Exception {
    startController(PASSWORD, false);
    assumeTrue(System.getProperty("user.name").equals("root"), "sudo needs root");
    assertThat(
            assertFencesWithoutSecret(
                "fence_ipmilan", Map.of("password", PASSWORD, "use_sudo", "true")))
        .contains("/usr/bin/sudo /usr/bin/ipmitool");
    assertThat(
            assertFencesWithoutSecret(
                "fence_ipmilan",
                Map.of("password", PASSWORD, "sudo", "1", "sudo_path", "/usr/bin/sudo -n")))
        .contains("/usr/bin/sudo -n /usr/bin/ipmitool");
  }

  @Test
  void everyWayToStateThePasswordWorks() throws Exception {
    startController(PASSWORD, false);
    Path file = Files.writeString(folder.resolve("secret"), PASSWORD + " \n");
    assertFencesWithoutSecret("fence_idrac", Map.of("passwd", '"' + PASSWORD + "\" "));
    assertFencesWithoutSecret("fence_ilo4", Map.of("password", "secret-file:" + file));
    assertFencesWithoutSecret(
        "fence_imm", Map.of("password", "wrong", "password_script", "cat " + file));
    assertFencesWithoutSecret("fence_ipmilan", Map.of("password", PASSWORD, "lanplus", "0"));
  }

  @Test
  void keyIsWithheldToo() throws Exception {
    startController(PASSWORD, true);
    assertFencesWithoutSecret("fence_ipmilan", Map.of("password", PASSWORD, "hexadecimal_kg", KEY));
  }

  @Test
  void wrongPasswordFails() throws Exception {
    startController(PASSWORD, false);
    assertThat(run("fence_ipmilan", "off", Map.of("password", "wrong")).exitCode()).isEqualTo(1);
    assertThat(folder.resolve("power.state")).hasContent("1");
  }
}
