package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The options that describe the machines and the place of a new cluster file. */
final class NewClusterOptions {
  @Option(
      names = {"--node", "--nodes"},
      paramLabel = "NAME",
      split = ",",
      description =
          "The two or three members of the cluster, as named in `cluster init`. Required without --add.")
  private List<String> nodes = List.of();

  @Option(
      names = "--witness",
      paramLabel = "NAME",
      description = "The witness of two nodes, if they have one.")
  private @Nullable String witness;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The name of the cluster, if the file should state it.")
  private @Nullable String cluster;

  @Mixin private DeviceOptions devices = new DeviceOptions();

  @Option(
      names = "--ask-passwords",
      description =
          "Ask for the passwords of the devices, and store them in the secrets directory of this machine. Without a terminal, read a line for each from standard input.")
  private boolean asksForPasswords;

  @Option(
      names = "--output-dir",
      paramLabel = "DIR",
      description =
          "The directory for cluster.yaml and cluster.feature (default: the current one).")
  private Path folder = Path.of("");

  @Spec private CommandSpec spec;

  /**
   * Checks the options.
   *
   * @param needsFencing whether even a pair must have devices
   */
  NewClusterFile read(boolean needsFencing, PrintWriter err) {
    if (nodes.isEmpty()) {
      throw new UsageException(
          "found no `--node`, expected the members of the cluster, as in `--node node1,node2`\nhint: to add the service to a cluster file, use `--add FILE`");
    }
    StarterMachines machines =
        new StarterMachines(
            nodes, Stream.ofNullable(witness).toList(), devices.read(), devices.usesWatchdogs());
    machines.check(needsFencing);
    return new NewClusterFile(
        folder,
        cluster == null ? null : OptionValues.name("--cluster", cluster),
        machines,
        asksForPasswords ? devices.secretsFolder() : null,
        err);
  }

  /** Rejects each of these options, because an existing file has its machines. */
  void requireAbsent(ParseResult given) {
    for (OptionSpec option : spec.options()) {
      String name = option.names()[0];
      if (given.hasMatchedOption(name)) {
        throw new UsageException(
            "found `%s` beside `--add`, expected it only for a new file; an existing one has its nodes and devices%s"
                .formatted(
                    name,
                    name.equals("--node")
                        ? "\nhint: `--on` limits the service to some of its nodes"
                        : ""));
      }
    }
  }
}
