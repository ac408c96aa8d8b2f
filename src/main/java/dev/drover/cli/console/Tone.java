package dev.drover.cli.console;

import java.util.Locale;

/** Lists the colours in which the page shows a state, the most urgent first. */
enum Tone {
  ERROR,
  WARNING,
  OK,
  NEUTRAL;

  /** Returns the class in console.css. */
  String className() {
    return name().toLowerCase(Locale.ROOT);
  }
}
