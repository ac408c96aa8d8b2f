package dev.drover.cli.common;

import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.loading.DefaultScheduler;
import dev.drover.rules.source.InvalidRulesException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints errors and warnings. A message is the cause, with its position if it has one, and then
 * lines that begin with {@code hint:}. Only this class adds {@code error:}.
 */
public final class Diagnostics {
  private Diagnostics() {}

  /** A standard error that also keeps the errors, for JSON. */
  public static final class ErrorRecorder extends PrintWriter {
    private final List<String> errors = new ArrayList<>();

    public ErrorRecorder(PrintWriter err) {
      super(err, true);
    }

    public List<String> errors() {
      return errors;
    }
  }

  public static void error(PrintWriter err, String message) {
    if (err instanceof ErrorRecorder recorder) {
      recorder.errors.add(message);
    }
    print(err, "error: " + message);
  }

  /** Prints an error for each problem of a failure. */
  public static void error(PrintWriter err, Throwable failure) {
    messages(failure).forEach(message -> error(err, message));
  }

  public static void warning(PrintWriter err, String message) {
    print(err, "warning: " + message);
  }

  private static void print(PrintWriter err, String message) {
    // Messages quote arguments and the output of programs, which may contain control characters.
    String text = message.stripTrailing().lines().collect(Collectors.joining("\n"));
    err.println(Highlighter.DIAGNOSTICS.apply(PrintableText.of(text), err));
    err.flush();
  }

  /** Returns a message for each problem of a failure that a user can cause. */
  public static List<String> messages(Throwable failure) {
    if (MemoryShortage.explains(failure)) {
      return List.of(MemoryShortage.describe());
    }
    if (failure instanceof InputException invalid) {
      return invalid.problems().stream().map(Object::toString).toList();
    }
    if (failure instanceof InvalidRulesException invalid) {
      return invalid.problems().stream().map(Object::toString).toList();
    }
    if (failure instanceof FileSystemException file) {
      return List.of(file.getFile() + ": " + reason(file));
    }
    return List.of(failure.getMessage() == null ? failure.toString() : failure.getMessage());
  }

  /** Points to an example that was named as in a checkout, such as {@code scenarios/haproxy}. */
  private static String hintAtShippedFile(@Nullable String name) {
    if (name == null || !name.matches("(\\./)?(scenarios|features|docs|rules)/[\\w./-]+")) {
      return "";
    }
    Path shipped = DefaultScheduler.installationFolder().resolve(name).toAbsolutePath().normalize();
    return Files.exists(shipped) ? "\nhint: did you mean `" + shipped + "`?" : "";
  }

  private static String reason(FileSystemException failure) {
    if (failure instanceof NoSuchFileException) {
      return "file not found" + hintAtShippedFile(failure.getFile());
    }
    if (failure instanceof FileAlreadyExistsException) {
      return Objects.requireNonNullElse(failure.getReason(), "already exists");
    }
    if (failure instanceof AccessDeniedException) {
      return "permission denied";
    }
    return failure.getReason() == null ? failure.toString() : failure.getReason();
  }
}
