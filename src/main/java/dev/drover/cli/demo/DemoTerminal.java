package dev.drover.cli.demo;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.Highlighter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;

/** Prints the demo's output, and keeps the prompt below it. */
final class DemoTerminal {
  private static final String PROMPT = "demo> ";

  /** Moves the cursor to the start of the line, and clears the line. */
  private static final String CLEAR_LINE = "\r\033[K";

  private final PrintWriter out;
  private final boolean interactive;
  private boolean isPromptShown;

  /**
   * Creates a terminal without output.
   *
   * @param interactive whether a user types; otherwise each command is printed after the prompt
   */
  DemoTerminal(PrintWriter out, boolean interactive) {
    this.out = out;
    this.interactive = interactive;
  }

  /** Prints lines above the prompt. */
  synchronized void print(String text) {
    if (isPromptShown && interactive) {
      out.print(CLEAR_LINE);
    }
    out.println(Highlighter.DIAGNOSTICS.apply(text.stripTrailing(), out));
    if (isPromptShown && interactive) {
      out.print(PROMPT);
    }
    out.flush();
  }

  void printError(IOException failure) {
    StringWriter text = new StringWriter();
    Diagnostics.error(new PrintWriter(text), failure);
    print(text.toString());
  }

  /** Prints the prompt. */
  synchronized void showPrompt() {
    isPromptShown = true;
    if (interactive) {
      out.print(PROMPT);
      out.flush();
    }
  }

  /** Accepts the command that was read after the prompt. */
  synchronized void acceptCommand(String line) {
    isPromptShown = false;
    if (!interactive) {
      out.println(PROMPT + line);
      out.flush();
    }
  }
}
