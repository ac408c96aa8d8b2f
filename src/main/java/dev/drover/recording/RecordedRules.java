package dev.drover.recording;

import dev.drover.format.Sha256;
import dev.drover.protocol.MessageCodec;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/**
 * One version of the built-in rules, a policy or a copy.
 *
 * @param files text by path, as in {@link StoredRules}
 */
public record RecordedRules(Map<String, String> files) {
  private static final int VERSION_BYTES = 12;

  /** Returns the hash by which recordings refer to these rules. */
  public String version() {
    byte[] hash = Sha256.of(MessageCodec.toJson(new TreeMap<>(files)));
    return HexFormat.of().formatHex(hash, 0, VERSION_BYTES);
  }

  /** Rejects any text that is not a version, because versions become file names. */
  static String checkVersion(String version) {
    if (!version.matches("[0-9a-f]{" + 2 * VERSION_BYTES + "}")) {
      throw new IllegalArgumentException(
          "found `%s`, expected a version of rules".formatted(version));
    }
    return version;
  }
}
