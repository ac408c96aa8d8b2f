package dev.drover.fencing.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the community and the passwords of agents such as {@code fence_ifmib} out of the arguments
 * of net-snmp's programs. They read them from {@code .snmp/snmp.conf} in a temporary home
 * directory.
 */
final class SnmpSecrets {
  /** A secret with its keyword in {@code snmp.conf}, and its names as a parameter. */
  private record Secret(String keyword, List<String> names) {
    String[] allNames() {
      return names.toArray(String[]::new);
    }
  }

  private static final List<Secret> SECRETS =
      List.of(
          new Secret("defCommunity", List.of("community")),
          new Secret("defAuthPassphrase", List.of("password", "passwd")),
          new Secret("defPrivPassphrase", List.of("snmp_priv_passwd")));

  private static final List<String> PROGRAMS = List.of("snmpget", "snmpset", "snmpwalk");

  /** The first is in memory, so that a disk that is full or hangs does not hold up the fencing. */
  private static final List<Path> TEMPORARY_FOLDERS =
      List.of(Path.of("/dev/shm"), Path.of(System.getProperty("java.io.tmpdir")));

  private SnmpSecrets() {}

  static boolean isNeededBy(String agentText) {
    return agentText.contains("from fencing_snmp import");
  }

  /** Leaves the call unchanged if no file can be written, because the fencing matters more. */
  static void withhold(AgentInput input) {
    StringBuilder configuration = new StringBuilder();
    List<Secret> secrets =
        SECRETS.stream().filter(secret -> !valueOf(secret, input).isEmpty()).toList();
    for (Secret secret : secrets) {
      configuration.append(secret.keyword() + " " + quote(valueOf(secret, input)) + "\n");
    }
    if (secrets.isEmpty() || !writeConfiguration(input, configuration.toString())) {
      return;
    }
    secrets.forEach(secret -> input.set(AgentInput.WITHHELD, secret.allNames()));
    String wrapper = input.wrapWith("snmp-wrapper.sh");
    for (String program : PROGRAMS) {
      String parameter = program + "_path";
      String path = Objects.requireNonNullElse(input.find(parameter), "/usr/bin/" + program);
      input.set(wrapper + " " + path, parameter);
    }
  }

  private static String quote(String value) {
    return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  private static String valueOf(Secret secret, AgentInput input) {
    return Objects.requireNonNullElse(input.find(secret.allNames()), "");
  }

  private static boolean writeConfiguration(AgentInput input, String text) {
    for (Path parent : TEMPORARY_FOLDERS) {
      try {
        Path home = input.createTemporaryFolder(parent);
        Files.writeString(Files.createDirectory(home.resolve(".snmp")).resolve("snmp.conf"), text);
        input.environment().put("HOME", home.toString());
        return true;
      } catch (IOException notWritable) {
        input.cleanUp();
      }
    }
    return false;
  }
}
