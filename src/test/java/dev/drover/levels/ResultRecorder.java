package dev.drover.levels;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.levels.TestResult.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends a line of JSON for each test to the file that {@code -Ddrover.results} names. Surefire's
 * own reports lack the names of the cases, and include those of earlier builds.
 */
public final class ResultRecorder implements TestExecutionListener {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final @Nullable String file = System.getProperty("drover.results");
  private final Map<TestIdentifier, Long> startTimes = new HashMap<>();

  static List<TestResult> read(Path file) throws IOException {
    if (!Files.exists(file)) {
      return List.of();
    }
    try (MappingIterator<TestResult> results =
        JSON.readerFor(TestResult.class).readValues(file.toFile())) {
      return results.readAll();
    }
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    startTimes.put(test, System.nanoTime());
  }

  @Override
  public synchronized void executionSkipped(TestIdentifier test, String reason) {
    append(test, Outcome.SKIPPED, reason, 0);
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startTimes.remove(test));
    switch (result.getStatus()) {
      case SUCCESSFUL -> {
        if (test.isTest()) {
          append(test, Outcome.PASSED, "", millis);
        }
      }
      case FAILED -> append(test, Outcome.FAILED, "", millis);
      case ABORTED -> {
        String message = result.getThrowable().map(Throwable::getMessage).orElse("");
        append(test, Outcome.SKIPPED, message.replace("Assumption failed: ", "").strip(), millis);
      }
    }
  }

  private void append(TestIdentifier test, Outcome outcome, String reason, long millis) {
    if (file == null) {
      return;
    }
    String className = segment(test, "class", "class-template", "suite").replaceFirst(".*\\.", "");
    String method =
        segment(test, "method", "test-template", "test-factory").replaceFirst("\\(.*", "");
    TestResult result =
        new TestResult(className, method, test.getDisplayName(), outcome, reason, millis);
    try {
      Path path = Path.of(file).toAbsolutePath();
      Files.createDirectories(path.getParent());
      Files.write(
          path,
          (JSON.writeValueAsString(result) + "\n").getBytes(StandardCharsets.UTF_8),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  private static String segment(TestIdentifier test, String... types) {
    return test.getUniqueIdObject().getSegments().stream()
        .filter(segment -> List.of(types).contains(segment.getType()))
        .map(UniqueId.Segment::getValue)
        .findFirst()
        .orElse("");
  }
}
