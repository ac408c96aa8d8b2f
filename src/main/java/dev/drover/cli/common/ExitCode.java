package dev.drover.cli.common;

import dev.drover.change.FailedCommandException;
import dev.drover.format.InputException;
import dev.drover.rules.source.InvalidRulesException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.stream.Stream;

/** The exit codes of {@code drover}. All but 0 and 1 are those of {@code sysexits.h}. */
public enum ExitCode {
  /** The command succeeded. */
  OK(0),
  /** The command ran, but a test or check failed, or the cluster rejected it. */
  EXPECTATION_FAILED(1),
  /** The command line is invalid. */
  USAGE(64),
  /** An input file is invalid: a cluster file, a scenario or a rule. */
  BAD_DATA(65),
  /** An input file does not exist. */
  NO_INPUT(66),
  /** Java or a required tool is missing, or no member can carry out the command. */
  MISSING_SOFTWARE(69),
  /** Drover has an internal error, or too little memory. */
  INTERNAL_ERROR(70),
  /** A file cannot be created. */
  CANNOT_CREATE(73),
  /** A file cannot be read or written. */
  INPUT_OUTPUT(74),
  /** The cluster did not finish in the given time. */
  TIMED_OUT(75),
  /** The node of a daemon was removed from its cluster. */
  NODE_REMOVED(78);

  private final int number;

  ExitCode(int number) {
    this.number = number;
  }

  public int number() {
    return number;
  }

  /** Returns the number for the result of a test or check. */
  public static int ofCheck(boolean hasPassed) {
    return (hasPassed ? OK : EXPECTATION_FAILED).number;
  }

  /**
   * Returns the exit code for an error that aborted a command. Errors that no user can cause give
   * {@link #INTERNAL_ERROR}.
   */
  public static ExitCode forFailure(Throwable failure) {
    if (MemoryShortage.explains(failure)) {
      return INTERNAL_ERROR;
    }
    if (failure instanceof FailedCommandException failed) {
      return Stream.of(values())
          .filter(code -> code.number == failed.exitCode())
          .findFirst()
          .orElse(EXPECTATION_FAILED);
    }
    if (failure instanceof InputException || failure instanceof InvalidRulesException) {
      return BAD_DATA;
    }
    if (failure instanceof NoSuchFileException || failure instanceof FileNotFoundException) {
      return NO_INPUT;
    }
    if (failure instanceof FileAlreadyExistsException) {
      return CANNOT_CREATE;
    }
    return failure instanceof IOException ? INPUT_OUTPUT : INTERNAL_ERROR;
  }
}
