package dev.drover.rules.source;

import dev.drover.format.Sha256;
import dev.drover.model.status.GuardedResources;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds rules as a cluster sends and stores them.
 *
 * @param entries text by path; empty for the built-in rules
 */
public record StoredRules(Map<String, String> entries) {
  /** The path under which a policy's manifest is stored. */
  private static final String MANIFEST_KEY = "policy-needs-a-newer-release.drl";

  /**
   * The path of the release that accepted a policy. No release loads a hidden file, and backups
   * keep the files with this suffix.
   */
  private static final String STAMP_KEY = ".release.drl";

  private static final int FINGERPRINT_BYTES = 5;

  /** Creates the stored form of a directory's files. */
  public static StoredRules ofFiles(Map<String, String> files) {
    return new StoredRules(withKey(files, PolicyManifest.FILE_NAME, MANIFEST_KEY));
  }

  public static StoredRules of(Policy policy) {
    Map<String, String> entries = policy.ownRules().textsByName();
    entries.put(MANIFEST_KEY, policy.manifest().text());
    return new StoredRules(entries);
  }

  /** Returns the files of the directory that these rules came from. */
  public Map<String, String> toFiles() {
    return withKey(entries, MANIFEST_KEY, PolicyManifest.FILE_NAME);
  }

  /** Returns these rules with the release whose names they use. */
  public StoredRules withStamp(String release) {
    Map<String, String> stamped = new TreeMap<>(entries);
    stamped.put(STAMP_KEY, "// " + release + "\n");
    return new StoredRules(stamped);
  }

  /** Returns only what the user has written. */
  public StoredRules withoutStamp() {
    Map<String, String> written = new TreeMap<>(entries);
    written.remove(STAMP_KEY);
    return new StoredRules(written);
  }

  /** Returns the release that accepted these rules; empty if it is not recorded. */
  public Optional<String> stamp() {
    return Optional.ofNullable(entries.get(STAMP_KEY)).map(text -> text.replace("//", "").strip());
  }

  /** Returns a short hash of the paths and texts that the user has written. */
  public String fingerprint() {
    StringBuilder content = new StringBuilder();
    withoutStamp().toFiles().forEach((path, text) -> content.append(path + '\0' + text + '\0'));
    return HexFormat.of().formatHex(Sha256.of(content.toString()), 0, FINGERPRINT_BYTES);
  }

  public boolean isBuiltIn() {
    return entries.isEmpty();
  }

  public boolean isPolicy() {
    return entries.containsKey(MANIFEST_KEY);
  }

  /** Returns the policy; empty for a whole copy and for the built-in rules. */
  public Optional<Policy> policy() {
    return Optional.ofNullable(entries.get(MANIFEST_KEY))
        .map(text -> new Policy(PolicyManifest.parse(text, PolicyManifest.FILE_NAME), ruleFiles()));
  }

  /** Returns what may not start while these rules fail; null unless they fail closed. */
  public @Nullable GuardedResources guarded() {
    String manifest = toFiles().getOrDefault(PolicyManifest.FILE_NAME, "");
    return PolicyManifest.parse(manifest, PolicyManifest.FILE_NAME).guarded();
  }

  /**
   * Returns what may not start while these rules cannot be loaded: every service, because none of
   * their bans applies. Returns null only if the manifest says {@code fail-closed: false}.
   */
  public @Nullable GuardedResources guardedIfUnloadable() {
    String manifest = toFiles().getOrDefault(PolicyManifest.FILE_NAME, "");
    return PolicyManifest.declinesToFailClosed(manifest) ? null : GuardedResources.ALL;
  }

  /** Returns the stored rule files, without the built-in ones. */
  public RuleFolder ruleFiles() {
    return new RuleFolder(
        Path.of(""),
        new TreeMap<>(entries)
            .entrySet().stream()
                .filter(entry -> !entry.getKey().equals(MANIFEST_KEY))
                // Hidden files are stored, but never loaded.
                .filter(entry -> !entry.getKey().matches("(.*/)?\\.[^/]*"))
                .map(entry -> RuleFile.of(entry.getKey(), entry.getKey(), entry.getValue()))
                .toList());
  }

  private static Map<String, String> withKey(Map<String, String> files, String from, String to) {
    Map<String, String> renamed = new TreeMap<>(files);
    String manifest = renamed.remove(from);
    if (manifest != null) {
      renamed.put(to, manifest);
    }
    return renamed;
  }
}
