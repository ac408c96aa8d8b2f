package dev.drover.cli.starter;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.format.ShellCommand;
import dev.drover.loading.DefaultScheduler;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks and writes a starter. Each subclass adds the options of one kind of service. */
abstract class StarterCommand implements Callable<Integer> {
  /** The machines of the examples in the help. */
  static final String EXAMPLE_PAIR =
      " --node node1,node2 --ipmi node1=admin@192.0.2.201 --ipmi node2=admin@192.0.2.202";

  @Option(
      names = {"--node", "--nodes"},
      paramLabel = "NAME",
      split = ",",
      required = true,
      description = "The two or three members that run the service, as named in `cluster init`.")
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

  @Option(
      names = "--force",
      description =
          "Write the files even if `cluster verify` has findings. Existing files are never overwritten.")
  private boolean acceptsFindings;

  @Spec private CommandSpec spec;

  /** Checks the options of this kind of service, and describes its starter. */
  abstract Starter createStarter();

  /** Whether the service must never run twice, so that even a pair needs fencing devices. */
  boolean needsFencing() {
    return true;
  }

  /** Returns why the options do not suit a pair whose devices fail with their machines, if so. */
  Optional<String> findMistakeWithDependentDevices() {
    return Optional.empty();
  }

  /** Returns the path of a file of the manual in this installation. */
  static Path manual(String name) {
    return DefaultScheduler.installationFolder()
        .toAbsolutePath()
        .normalize()
        .resolve("docs")
        .resolve(name);
  }

  @Override
  public final Integer call() throws IOException {
    Starter starter = createStarter();
    StarterMachines machines =
        new StarterMachines(
            nodes, Stream.ofNullable(witness).toList(), devices.read(), devices.usesWatchdogs());
    machines.check(needsFencing());
    TemplateValues values = starter.values().put("service", starter.service());
    machines.addTo(values);
    if (cluster != null) {
      values.put("cluster", OptionValues.name("--cluster", cluster));
    }
    List<Path> secretFiles = asksForPasswords ? machines.secretFiles() : List.of();
    StarterFiles.requireUnused(
        List.of(clusterFile(), featureFile()),
        "move it away, or choose another directory with `--output-dir`");
    StarterFiles.requireUnused(secretFiles, "omit `--ask-passwords` to keep using it");

    PrintWriter err = spec.commandLine().getErr();
    StarterReview review = new StarterReview(fillClusterFile(starter), machines.devices(), err);
    List<String> mistakes = new ArrayList<>(review.mistakes());
    if (machines.isPair() && review.hasDependentDevices()) {
      findMistakeWithDependentDevices().ifPresent(mistakes::add);
    }
    if (!mistakes.isEmpty() && !acceptsFindings) {
      mistakes.forEach(mistake -> Diagnostics.error(err, mistake));
      throw new UsageException(
          "nothing was written\nhint: correct the options, or use `--force` to write the files anyway");
    }
    review.suppressions().forEach(values::setFlag);
    StarterFiles.create(
        Map.of(
            clusterFile(),
            fillClusterFile(starter),
            featureFile(),
            Template.FEATURE.fill(starter.featureTemplate(), values)),
        PasswordPrompt.askFor(secretFiles, err));

    mistakes.forEach(mistake -> Diagnostics.warning(err, mistake));
    review.describeSuppressions().forEach(warning -> Diagnostics.warning(err, warning));
    review.describeUncheckedAgents().forEach(warning -> Diagnostics.warning(err, warning));
    PrintWriter out = spec.commandLine().getOut();
    Stream.concat(Stream.of(clusterFile(), featureFile()), secretFiles.stream())
        .forEach(file -> out.println("Created " + file));
    out.printf("%nNext:%n");
    nextSteps(starter, machines).forEach(step -> out.println("  - " + step));
    return ExitCode.OK.number();
  }

  private static String fillClusterFile(Starter starter) {
    return "# yaml-language-server: $schema="
        + manual("schema/cluster.schema.json").toUri()
        + "\n#\n"
        + Template.CLUSTER_FILE.fill(starter.clusterTemplate(), starter.values());
  }

  private List<String> nextSteps(Starter starter, StarterMachines machines) {
    List<String> steps = new ArrayList<>();
    steps.add("Test the file: drover test --strict " + quote(featureFile()));
    steps.add(
        "Try every fault: drover explore --strict --max-downtime %s %s"
            .formatted(starter.maxDowntime(), quote(clusterFile())));
    steps.add(
        "Unless the cluster exists, create it with `drover cluster init`"
            + (machines.isPair() ? " and its option `--reach`." : "."));
    if (!asksForPasswords) {
      machines
          .secretFiles()
          .forEach(file ->
              steps.add(
                  "On every node, store a device's secret as one line that only root can read: "
                      + quote(file)));
    } else if (!machines.secretFiles().isEmpty()) {
      Path secrets = devices.secretsFolder();
      steps.add(
          "Copy the secrets to every other node: scp -rp %s root@NODE:%s"
              .formatted(quote(secrets), quote(secrets.resolveSibling(""))));
    }
    if (machines.hasWatchdogs()) {
      steps.add(
          "On every node but a witness, add `watchdog: /dev/watchdog` to site.yaml, and restart the daemon: see "
              + manual("fencing.md"));
    }
    steps.addAll(starter.preparations());
    steps.add("Apply the file: drover config apply " + quote(clusterFile()) + " --wait");
    steps.add("Rehearse a switchover: drover resource switchover " + starter.service());
    return steps;
  }

  private Path clusterFile() {
    return folder.resolve("cluster.yaml");
  }

  private Path featureFile() {
    return folder.resolve("cluster.feature");
  }

  private static String quote(Path path) {
    return ShellCommand.quote(path.toString());
  }
}
