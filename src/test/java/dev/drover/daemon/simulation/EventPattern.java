package dev.drover.daemon.simulation;

/** A part of a line of the trace, in which {@code *} stands for any text. */
public record EventPattern(String text) {
  public EventPattern {
    if (text.replace('*', ' ').isBlank()) {
      throw new IllegalArgumentException(
          "found `"
              + text
              + "`, which matches every event; expected a part of a line of the trace");
    }
  }

  boolean matches(String line) {
    int position = 0;
    for (String part : text.split("\\*", -1)) {
      int start = line.indexOf(part, position);
      if (start < 0) {
        return false;
      }
      position = start + part.length();
    }
    return true;
  }

  @Override
  public String toString() {
    return '"' + text + '"';
  }
}
