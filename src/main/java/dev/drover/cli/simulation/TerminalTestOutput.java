package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.Highlighter;
import dev.drover.format.PrintableText;
import dev.drover.testing.TestOutput;
import java.io.PrintWriter;
import java.util.List;

/** Prints the results of tests. */
record TerminalTestOutput(PrintWriter out, PrintWriter err) implements TestOutput {
  @Override
  public void report(String text) {
    out.println(Highlighter.TEST_RESULTS.apply(PrintableText.of(text), out));
    out.flush();
  }

  @Override
  public void warning(String text) {
    Diagnostics.warning(err, text);
  }

  @Override
  public List<String> error(Exception failure) {
    Diagnostics.error(err, failure);
    return Diagnostics.messages(failure);
  }
}
