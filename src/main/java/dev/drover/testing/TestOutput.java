package dev.drover.testing;

import java.util.List;

/** Receives what a run of tests reports. */
public interface TestOutput {
  /** Shows a failure, the progress or the summary. */
  void report(String text);

  void warning(String text);

  /** Shows why a file cannot be read, and returns the messages. */
  List<String> error(Exception failure);
}
