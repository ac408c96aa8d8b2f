package dev.drover.cli.setup;

import dev.drover.cli.common.UsageException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Names the directory of a cluster. Declare it after the positional parameters of a command. */
final class DirectoryOption {
  @Option(
      names = "--directory",
      paramLabel = "DIR",
      description =
          "The directory that `drover cluster init` created. It is required to issue certificates, and follows changes of nodes.")
  private @Nullable Path named;

  /** The Ansible role and the Prometheus alerts of release 0.7.0 use this form. */
  @Parameters(index = "+", arity = "0..1", paramLabel = "DIR", hidden = true)
  private @Nullable Path positional;

  @Nullable Path find() {
    if (named != null && positional != null) {
      throw new UsageException("unexpected argument `" + positional + "`");
    }
    return named != null ? named : positional;
  }

  Path require() {
    Path path = find();
    if (path == null) {
      throw new UsageException("expected `--directory DIR`, which `drover cluster init` created");
    }
    return path;
  }
}
