package dev.drover.rules.source;

/**
 * Tells the author of a rule what an upgrade has changed. The rule still works.
 *
 * @param file the rule file, as the user wrote it
 * @param line the line, from 1
 */
public record RuleNotice(String file, int line, String message) {
  @Override
  public String toString() {
    return file + ":" + line + ": " + message;
  }
}
