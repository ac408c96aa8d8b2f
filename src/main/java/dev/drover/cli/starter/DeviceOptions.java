package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.model.AgentId;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.FenceAgentKind;
import dev.drover.transport.peer.Address;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Reads the fencing devices from the command line. Errors never quote a whole option, because it
 * may contain a password by mistake.
 */
final class DeviceOptions {
  private static final Pattern IPMI = Pattern.compile("([^=,]+)=([^,:]+)@([^,@]+)(,.+)?");
  private static final Pattern DEVICE = Pattern.compile("([^=,]+)=(fence_[\\w-]+)(,.+)?");
  private static final Pattern PARAMETER = Pattern.compile("([A-Za-z][\\w-]*)(?:=(\\P{Cc}+))?");

  /** A comma before a digit is a part of a value, as in a list of outlets. */
  private static final Pattern SEPARATOR = Pattern.compile(",(?!\\d)");

  private static final Set<String> USER_PARAMETERS = Set.of("username", "login");
  private static final Set<String> OTHER_CREDENTIALS =
      Set.of("identity_file", "password_script", "passwd_script");
  private static final String PASSWORD = "password";
  private static final int MAX_LEVEL = 9;

  @Option(
      names = "--ipmi",
      paramLabel = "NODE=USER@HOST",
      description =
          "The management controller of a node, such as iDRAC or iLO. Repeat the option for each node. Further parameters of fence_ipmilan may follow, as in `,cipher=17`.")
  private List<String> controllers = List.of();

  @Option(
      names = "--fence",
      paramLabel = "NODE=AGENT,NAME=VALUE",
      description =
          "Any other fencing device of a node, with its parameters between commas. Name a secret parameter without a value. A node's devices are tried in turn, IPMI first; those with the same `level=N` are used together. A heuristic precedes them in each level.")
  private List<String> others = List.of();

  @Option(
      names = "--watchdog",
      description =
          "Fence each node by its watchdog, after any devices that it has. This needs a witness or a third node.")
  private boolean usesWatchdogs;

  @Option(
      names = "--secrets-dir",
      paramLabel = "DIR",
      description =
          "The directory in which each node has the passwords of the devices (default: /etc/drover/secrets).")
  private Path secretsFolder = Path.of("/etc/drover/secrets");

  boolean usesWatchdogs() {
    return usesWatchdogs;
  }

  Path secretsFolder() {
    return secretsFolder.toAbsolutePath().normalize();
  }

  List<StarterDevice> read() {
    List<StarterDevice> devices = new ArrayList<>();
    for (String text : controllers) {
      Matcher parts = IPMI.matcher(text);
      if (!parts.matches() || !Address.isHost(parts.group(3))) {
        throw invalidController(parts.matches() ? parts.group(3) : "");
      }
      Map<String, String> parameters = new LinkedHashMap<>();
      parameters.put("ip", parts.group(3));
      parameters.put("username", parts.group(2));
      readParameters(parts.group(1), parts.group(4), parameters);
      parameters.putIfAbsent("lanplus", "1");
      devices.add(create(parts.group(1), "fence_ipmilan", parameters, devices));
    }
    for (String text : others) {
      Matcher parts = DEVICE.matcher(text);
      if (!parts.matches()) {
        throw new UsageException(
            "found an invalid `--fence`, expected NODE=AGENT,NAME=VALUE such as node1=fence_apc,ip=192.0.2.211,ssh=1,username=apc,plug=1\nhint: `drover stonith list` shows the agents");
      }
      Map<String, String> parameters = new LinkedHashMap<>();
      readParameters(parts.group(1), parts.group(3), parameters);
      devices.add(create(parts.group(1), parts.group(2), parameters, devices));
    }
    return devices;
  }

  /** Does not quote the host, because what follows a colon may be a password. */
  private static UsageException invalidController(String host) {
    if (host.startsWith("[")) {
      return new UsageException(
          "found brackets in `--ipmi`, expected an IPv6 address without them\nhint: a port is a parameter, as in node1=admin@2001:db8::201,ipport=6230");
    }
    if (host.matches("[^:]+:\\d{1,5}")) {
      return new UsageException(
          "found a port after the host in `--ipmi`, expected NODE=USER@HOST\nhint: a port is a parameter, as in node1=admin@192.0.2.201,ipport=6230");
    }
    return new UsageException(
        "found an invalid `--ipmi`, expected NODE=USER@HOST without a password, such as node1=admin@192.0.2.201");
  }

  /** Adds the parameters of a list that begins with a comma. Secrets get an empty value. */
  private static void readParameters(
      String node, @Nullable String list, Map<String, String> parameters) {
    if (list == null) {
      return;
    }
    for (String item : SEPARATOR.split(list.substring(1), -1)) {
      Matcher parts = PARAMETER.matcher(item);
      if (!parts.matches()) {
        throw invalid(node, "a malformed parameter", "NAME=VALUE");
      }
      String name = parts.group(1);
      String value = Objects.requireNonNullElse(parts.group(2), "");
      checkParameter(node, name, value);
      if (parameters.put(name, value) != null) {
        throw invalid(node, "`" + name + "` twice", "each parameter once");
      }
    }
  }

  private static void checkParameter(String node, String name, String value) {
    if (name.startsWith("pcmk_host_")) {
      throw invalid(
          node,
          "`" + name + "`",
          "no further targets\nhint: name the node's outlet or virtual machine with `plug=`");
    }
    if (!Secrets.isSecretName(name)) {
      if (value.isEmpty()) {
        throw invalid(node, "`" + name + "` without a value", "NAME=VALUE");
      }
    } else if (!value.isEmpty() && !Secrets.isFileReference(name, value)) {
      throw invalid(
          node,
          "a value for `" + name + "`",
          "only that name, because other users can read a command line\nhint: add `--ask-passwords` to store the value in a file");
    }
  }

  private StarterDevice create(
      String node, String agent, Map<String, String> parameters, List<StarterDevice> earlier) {
    IntSummaryStatistics levels =
        earlier.stream()
            .filter(each -> each.node().equals(node))
            .mapToInt(StarterDevice::level)
            .summaryStatistics();
    String name = "fence" + (levels.getCount() == 0 ? "" : levels.getCount() + 1) + "-" + node;
    String givenLevel = parameters.remove("level");
    int level =
        givenLevel == null && FenceAgentKind.of(agent) == FenceAgentKind.HEURISTIC
            ? StarterDevice.EVERY_LEVEL
            : readLevel(node, givenLevel, Math.max(0, levels.getMax()) + 1);
    if (needsPassword(agent, parameters.keySet())) {
      parameters.put(PASSWORD, "");
    }
    List<Path> secretFiles = new ArrayList<>();
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      if (parameter.getValue().isEmpty()) {
        Path file = secretsFolder().resolve(name + "." + parameter.getKey());
        parameter.setValue(Secrets.FILE_PREFIX + file);
        secretFiles.add(file);
      }
    }
    return new StarterDevice(name, node, level, agent, parameters, secretFiles);
  }

  private static int readLevel(String node, @Nullable String given, int next) {
    String text = Objects.requireNonNullElse(given, String.valueOf(next));
    if (!text.matches("[1-" + MAX_LEVEL + "]")) {
      throw invalid(node, "the level `" + text + "`", "one from 1 to " + MAX_LEVEL);
    }
    return Integer.parseInt(text);
  }

  private static boolean needsPassword(String agent, Set<String> names) {
    return (AgentTrait.HAS_DEFAULT_USER.appliesTo(new AgentId("stonith", null, agent))
            || !Collections.disjoint(names, USER_PARAMETERS))
        && Collections.disjoint(names, OTHER_CREDENTIALS)
        && Collections.disjoint(names, Set.of(PASSWORD, "passwd"));
  }

  private static UsageException invalid(String node, String found, String expected) {
    return new UsageException(
        "a fencing device of `%s`: found %s, expected %s".formatted(node, found, expected));
  }
}
