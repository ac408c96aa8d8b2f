package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Asks for secrets on the terminal without showing them, or reads them from standard input. */
final class PasswordPrompt {
  private static final int MAX_LENGTH = 4096;

  private PasswordPrompt() {}

  /** Returns the secret for each file. */
  static Map<Path, String> askFor(List<Path> files, PrintWriter err) throws IOException {
    Console terminal = System.console();
    Reader input = new InputStreamReader(System.in, StandardCharsets.UTF_8);
    Map<Path, String> secrets = new LinkedHashMap<>();
    for (Path file : files) {
      String secret;
      if (terminal == null) {
        err.printf("Reading %s from standard input%n", file.getFileName()).flush();
        secret = readLine(input);
      } else {
        char[] typed = terminal.readPassword("Enter %s: ", file.getFileName());
        secret = typed == null ? "" : new String(typed);
      }
      if (secret.length() > MAX_LENGTH || !secret.matches("[^\r\\x00\\uFFFD]+")) {
        throw new UsageException(
            "found no valid secret for `%s`, expected a line of 1 to %d characters in UTF-8"
                .formatted(file.getFileName(), MAX_LENGTH));
      }
      secrets.put(file, secret);
    }
    return secrets;
  }

  private static String readLine(Reader input) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = input.read();
        next >= 0 && next != '\n' && line.length() <= MAX_LENGTH;
        next = input.read()) {
      line.append((char) next);
    }
    return line.toString().replaceFirst("\r\\z", "");
  }
}
