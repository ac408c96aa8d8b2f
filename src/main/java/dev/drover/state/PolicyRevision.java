package dev.drover.state;

import dev.drover.rules.source.StoredRules;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Rules that a cluster has applied.
 *
 * <p>A revision is named by the fingerprint of its files. A number would differ between members
 * that have forgotten different revisions, and between a cluster and its backup.
 *
 * @param files text by path, as in {@link StoredRules}; empty for the built-in rules
 * @param author the operator who applied them; null if unknown
 * @param time in milliseconds since 1970; null if unknown, or if the cluster began with them
 * @param message the reason that the operator gave; null if there is none
 */
public record PolicyRevision(
    Map<String, String> files,
    @Nullable String author,
    @Nullable Long time,
    @Nullable String message) {
  /** Stands for the fingerprint of the built-in rules, which change with each release. */
  public static final String BUILT_IN = "built-in";

  private static final int MAX_LINE_LENGTH = 200;

  public PolicyRevision {
    files = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(files)));
  }

  /** Returns the name of this revision. */
  public String fingerprint() {
    return fingerprintOf(files);
  }

  /** Returns the name of some rules. */
  public static String fingerprintOf(Map<String, String> files) {
    return files.isEmpty() ? BUILT_IN : new StoredRules(files).fingerprint();
  }

  /**
   * Checks the message of a new revision, which becomes a part of an event and of a log line.
   *
   * @throws IllegalArgumentException unless it is null, or one short line
   */
  public static void checkMessage(@Nullable String message) {
    checkLine("message", message);
  }

  /** Like {@link #checkMessage}, for the text with this name. */
  public static void checkLine(String name, @Nullable String text) {
    if (text == null) {
      return;
    }
    int length = text.codePointCount(0, text.length());
    if (text.isBlank()) {
      throw new IllegalArgumentException("the " + name + " is empty, expected some words");
    }
    if (length > MAX_LINE_LENGTH) {
      throw new IllegalArgumentException(
          "the %s has %d characters, expected at most %d".formatted(name, length, MAX_LINE_LENGTH));
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "the %s has a line break or another control character, expected one line of text"
              .formatted(name));
    }
  }

  /** Returns whether both describe the same change, even if one lacks its message. */
  boolean isSameChange(PolicyRevision other) {
    return Objects.equals(time, other.time) && files.equals(other.files);
  }

  /** Returns this revision with the author and message of another, where it has none. */
  PolicyRevision completedBy(PolicyRevision other) {
    return new PolicyRevision(
        files,
        author == null ? other.author : author,
        time,
        message == null ? other.message : message);
  }

  long countBytes() {
    return files.entrySet().stream()
        .mapToLong(
            file -> (file.getKey() + file.getValue()).getBytes(StandardCharsets.UTF_8).length)
        .sum();
  }
}
