package dev.drover.cli.configuration;

import picocli.CommandLine.Option;

/** The options that make {@code pcs} list what Drover always lists. */
public final class FullListOptions {
  @Option(
      names = {"--full", "--all", "--no-expire-check"},
      description = "List ids and expired rules, which is the default.")
  boolean isGiven;
}
