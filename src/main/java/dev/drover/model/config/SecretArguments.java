package dev.drover.model.config;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the words of a shell command that may be secrets. Each program takes a password in another
 * way, so this lists all words except those that are known to be something else.
 */
final class SecretArguments {
  private static final Pattern COMMAND_SEPARATOR = Pattern.compile("(?:;|&&|\\|+|\\n)\\s+");
  private static final Pattern WORD_SEPARATOR = Pattern.compile("[\\s\"'`=:@,;&|?()]+");

  /** Matches a command that only prints an error message. */
  private static final Pattern MESSAGE = Pattern.compile("(?s)[{(\\s]*(echo|printf) .*>&2.*");

  private static final Pattern PROGRAM = Pattern.compile("^(! )?[\\w./-]+(?=\\s|$)");

  /** Matches long options, paths, schemes, local hosts, IPv4 addresses and ports. */
  private static final Pattern HARMLESS =
      Pattern.compile("--[a-z-]+|/[a-z/._-]*|https?|localhost|\\d+(\\.\\d+){3}|\\d{1,5}");

  private SecretArguments() {}

  static Stream<String> in(String command) {
    return COMMAND_SEPARATOR
        .splitAsStream(command.strip())
        .filter(part -> !MESSAGE.matcher(part).matches())
        .map(part -> PROGRAM.matcher(part).replaceFirst(""))
        .flatMap(WORD_SEPARATOR::splitAsStream)
        .filter(word -> !HARMLESS.matcher(word).matches())
        .map(word -> word.replaceFirst("^(-[A-Za-z]|//)", ""))
        .filter(word -> !HARMLESS.matcher(word).matches());
  }
}
