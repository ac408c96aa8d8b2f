package dev.drover.cli.common;

import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/** A writer for a terminal, with or without colours. Its output is read by people. */
public class TerminalWriter extends PrintWriter {
  public TerminalWriter(OutputStream stream) {
    super(stream, true, StandardCharsets.UTF_8);
  }
}
