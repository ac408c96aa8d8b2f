package dev.drover.cli.watch;

import picocli.CommandLine.Option;

/** The option with which a {@link Watchable} command is repeated. */
public final class WatchOption {
  static final String NAME = "--watch";

  @Option(
      names = NAME,
      description =
          "Keep running. Whenever a rule or an input is saved, print the new result, and mark what has changed.")
  boolean isSet;
}
