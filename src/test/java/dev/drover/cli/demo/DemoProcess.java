package dev.drover.cli.demo;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Runs the demo in a process of its own, types commands and reads the output. */
final class DemoProcess implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Process process;
  private final PrintWriter input;
  private final List<String> output = new ArrayList<>();
  private int linesRead;

  /**
   * Starts the demo.
   *
   * @param temporary the folder for temporary files
   */
  DemoProcess(Path temporary) throws IOException {
    // The launcher's class archive shortens the start of all four processes.
    ProcessBuilder builder = new ProcessBuilder("./drover", "demo").redirectErrorStream(true);
    builder.environment().put("DROVER_JAVA_OPTIONS", "-Djava.io.tmpdir=" + temporary);
    process = builder.start();
    input = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
    Thread reader =
        new Thread(
            () -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(this::addLine));
    reader.setDaemon(true);
    reader.start();
  }

  private synchronized void addLine(String line) {
    output.add(line);
    notifyAll();
  }

  void type(String line) {
    input.println(line);
  }

  /** Waits for a line after those that were found before. Times and addresses may differ. */
  void waitForLine(String line) throws InterruptedException {
    waitFor(line, found -> comparable(found).equals(comparable(line)));
  }

  /** Waits for a line with a beginning, and returns the rest of it. */
  String waitForRestOf(String start) throws InterruptedException {
    return waitFor(start, found -> found.startsWith(start)).substring(start.length());
  }

  private synchronized String waitFor(String line, Predicate<String> isExpected)
      throws InterruptedException {
    long end = System.nanoTime() + TIMEOUT.toNanos();

    while (true) {
      while (linesRead < output.size()) {
        String next = output.get(linesRead++);
        if (isExpected.test(next)) {
          return next;
        }
      }
      long remainingMs = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      if (remainingMs <= 0) {
        throw new AssertionError(
            "waited %s for `%s` in:%n%s".formatted(TIMEOUT, line, String.join("\n", output)));
      }
      wait(remainingMs);
    }
  }

  private static String comparable(String line) {
    return line.replaceAll("\\d\\d:\\d\\d:\\d\\d\\.\\d", "TIME")
        .replaceAll("\\d+ ms", "N ms")
        .replaceAll(":\\d+/\\w+/$", ":PORT/TOKEN/");
  }

  /** Waits for the end of the process, and returns its exit code. */
  int waitForExit() throws InterruptedException {
    if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError("the demo does not end");
    }
    return process.exitValue();
  }

  @Override
  public void close() {
    process.destroy();
  }
}
