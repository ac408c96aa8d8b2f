package dev.drover.scheduler.digest;

import dev.drover.scheduler.digest.ParameterDigests.DigestInput;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Computes the digest of a set of parameters as Pacemaker does. The hashed text is one XML element
 * whose attributes are sorted by the bytes of their names.
 */
final class HashedParameters {
  private static final Pattern VERSION =
      Pattern.compile("\\s*(\\d{1,9})(?:\\.(\\d{1,9}))?.*", Pattern.DOTALL);

  /** Parameters of fencing devices that the cluster reads itself. */
  private static final Pattern READ_BY_CLUSTER =
      Pattern.compile(
          "provides|stonith-timeout|pcmk_(action_limit|delay_base|delay_max|host_(argument|check|list|map))"
              + "|pcmk_[^_]*_(action|timeout|retries)");

  static final String TIMEOUT_NAME = "CRM_meta_timeout";

  private static final String META_PREFIX = "CRM_meta_";

  private static final Comparator<String> BY_NAME_BYTES =
      Comparator.comparing(name -> name.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned);

  /**
   * Parameters that the cluster adds, and {@code pcmk_external_ip}, whose value changes without a
   * new configuration.
   */
  private static final Set<String> NEVER_HASHED =
      Set.of("id", "crm_feature_set", "op-digest", "on_node", "on_node_uuid", "pcmk_external_ip");

  private final SortedMap<String, String> values = new TreeMap<>(BY_NAME_BYTES);

  /** Splits a list of names that are separated by spaces. */
  static Set<String> splitNames(String list) {
    return new HashSet<>(Arrays.asList(list.split(" ")));
  }

  /** Adds parameters that are part of the digest, unless their names are present already. */
  HashedParameters add(Map<String, String> parameters) {
    parameters.forEach((name, value) -> {
      if (!name.startsWith(META_PREFIX) && !NEVER_HASHED.contains(name)) {
        values.putIfAbsent(name, value);
      }
    });
    return this;
  }

  /**
   * Adds the timeout, which is part of the digest although agents do not receive it as a parameter.
   */
  HashedParameters addTimeout(long timeoutMs) {
    values.put(TIMEOUT_NAME, Long.toString(timeoutMs));
    return this;
  }

  /** Returns a copy with only the parameters whose names match. */
  HashedParameters filter(Predicate<String> keep) {
    HashedParameters copy = new HashedParameters();
    copy.values.putAll(values);
    copy.values.keySet().removeIf(keep.negate());
    return copy;
  }

  /** Returns the MD5 sum as 32 hexadecimal digits. */
  String digest() {
    StringBuilder text = new StringBuilder(" <parameters");
    values.forEach((name, value) -> {
      text.append(' ').append(name).append("=\"");
      escape(text, value);
      text.append('"');
    });
    return md5(text.append("/>\n").toString());
  }

  private static void escape(StringBuilder text, String value) {
    for (int i = 0; i < value.length(); i++) {
      char character = value.charAt(i);
      switch (character) {
        case '<' -> text.append("&lt;");
        case '>' -> text.append("&gt;");
        case '&' -> text.append("&amp;");
        case '"' -> text.append("&quot;");
        default -> {
          if (character < ' ' || character == '\u007f') {
            text.append(String.format("&#x%02X;", (int) character));
          } else {
            text.append(character);
          }
        }
      }
    }
  }

  private static String md5(String text) {
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      return HexFormat.of().formatHex(md5.digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("Every Java platform has MD5", impossible);
    }
  }

  /**
   * Returns the parameters that the digest without private parameters covers.
   *
   * @param all the parameters that the digest of all parameters covers
   * @param names the private parameters
   * @param featureSet the feature set that the digest was recorded with, or null for the current
   *     one. Before 3.16.0, only parameters in the agent's metadata were included.
   */
  static HashedParameters withoutPrivate(
      HashedParameters all, Set<String> names, DigestInput current, @Nullable String featureSet) {
    if (featureSet != null && isBefore316(featureSet)) {
      boolean isFenceDevice = current.agent().isFenceDevice();
      return new HashedParameters()
          .add(current.parameters())
          .filter(name ->
              !names.contains(name) && !(isFenceDevice && READ_BY_CLUSTER.matcher(name).matches()));
    }
    // Pacemaker records the timeout of a recurring operation in this digest, but compares without
    // it.
    return all.filter(name -> !names.contains(name) && !name.equals(HashedParameters.TIMEOUT_NAME));
  }

  private static boolean isBefore316(String featureSet) {
    Matcher version = VERSION.matcher(featureSet);
    if (!version.matches()) {
      return true;
    }
    int major = Integer.parseInt(version.group(1));
    int minor = version.group(2) == null ? 0 : Integer.parseInt(version.group(2));
    return major < 3 || (major == 3 && minor < 16);
  }
}
