package dev.drover.fencing.agent;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the password and the Kg key of {@code fence_ipmilan} and its variants out of the arguments
 * of {@code ipmitool}. The agent takes only a file as {@code ipmitool_path}, but several words as
 * {@code sudo_path}, so the wrapper takes the place of {@code sudo}.
 */
final class IpmiSecrets {
  private static final String[] PASSWORD = {"password", "passwd"};
  private static final String[] SCRIPT = {"password_script", "passwd_script"};
  private static final String[] USE_SUDO = {"use_sudo", "sudo"};
  private static final String SUDO_PATH = "sudo_path";
  private static final String KEY = "hexadecimal_kg";

  private static final List<String> TRUE = List.of("1", "yes", "on", "true");
  private static final List<String> PACKAGED_TOOLS = List.of("/usr/bin/ipmitool", "/bin/ipmitool");

  /** A key that fits into a variable: it has no zero byte, except as padding. */
  private static final Pattern TEXT_KEY =
      Pattern.compile("(?:0x)?((?:(?!00)\\p{XDigit}{2}){1,20})(?:00)*");

  private IpmiSecrets() {}

  static boolean isNeededBy(String agentText) {
    return agentText.contains("options[\"--ipmitool-path\"]")
        && agentText.contains("options[\"--sudo-path\"]");
  }

  static void withhold(AgentInput input) {
    String useSudo = input.find(USE_SUDO);
    boolean usesSudo = useSudo != null && TRUE.contains(useSudo.toLowerCase(Locale.ROOT));
    String tool = input.find("ipmitool_path");
    // Sudo clears the environment, and a user's own script may do so too.
    boolean keepsEnvironment = !usesSudo && (tool == null || PACKAGED_TOOLS.contains(tool));
    boolean hasKey = keepsEnvironment && withholdKey(input);
    if (!withholdPassword(input) && !hasKey) {
      return;
    }
    String command = input.wrapWith("ipmitool-wrapper.sh");
    if (usesSudo) {
      command += " " + Objects.requireNonNullElse(input.find(SUDO_PATH), "/usr/bin/sudo");
    }
    input.environment().put("DROVER_IPMI_ROUTE", keepsEnvironment ? "environment" : "input");
    input.set("1", USE_SUDO);
    input.set(command, SUDO_PATH);
  }

  private static boolean withholdPassword(AgentInput input) {
    String script = input.find(SCRIPT);
    String password = input.find(PASSWORD);
    if (script != null) {
      input.environment().put("DROVER_IPMI_SCRIPT", toFormat(script));
    } else if (password != null) {
      input.environment().put("DROVER_IPMI_PASSWORD", toFormat(password));
    } else {
      return false;
    }
    input.remove(SCRIPT);
    input.set(AgentInput.WITHHELD, PASSWORD);
    return true;
  }

  private static boolean withholdKey(AgentInput input) {
    Matcher key = TEXT_KEY.matcher(Objects.requireNonNullElse(input.find(KEY), ""));
    if (!key.matches()) {
      return false;
    }
    input.environment().put("DROVER_IPMI_KEY", toFormat(HexFormat.of().parseHex(key.group(1))));
    input.set(AgentInput.WITHHELD, KEY);
    return true;
  }

  private static String toFormat(String text) {
    return toFormat(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a format of {@code printf} in ASCII, which no locale of the daemon changes. */
  private static String toFormat(byte[] bytes) {
    StringBuilder format = new StringBuilder();
    for (byte each : bytes) {
      format.append("\\%03o".formatted(Byte.toUnsignedInt(each)));
    }
    return format.toString();
  }
}
