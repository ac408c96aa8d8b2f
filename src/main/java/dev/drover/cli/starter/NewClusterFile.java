package dev.drover.cli.starter;

import dev.drover.format.ShellCommand;
import dev.drover.model.config.Configuration;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster file that a starter creates.
 *
 * @param cluster the name of the cluster; null if the file does not state it
 * @param secretsFolder where the passwords that the command asks for go; null if it asks for none
 */
record NewClusterFile(
    Path folder,
    @Nullable String cluster,
    StarterMachines machines,
    @Nullable Path secretsFolder,
    PrintWriter err)
    implements Destination {
  @Override
  public Path clusterFile() {
    return folder.resolve("cluster.yaml");
  }

  @Override
  public Path featureFile() {
    return folder.resolve("cluster.feature");
  }

  @Override
  public List<String> members() {
    return machines.nodes();
  }

  @Override
  public List<String> nodes() {
    return machines.nodes();
  }

  @Override
  public boolean isPair() {
    return machines.isPair();
  }

  @Override
  public Configuration existing() {
    return Configuration.EMPTY;
  }

  @Override
  public void admit(Starter starter, List<String> nodes, boolean needsFencing) throws IOException {
    machines.addTo(starter.values(), nodes.get(0));
    starter.values().put("cluster", cluster);
    StarterFiles.requireUnused(
        List.of(clusterFile()),
        "to add the service to it, use `--add %s` instead of the nodes and devices; or choose another directory with `--output-dir`"
            .formatted(quote(clusterFile())));
    StarterFiles.requireUnused(
        List.of(featureFile()), "move it away, or choose another directory with `--output-dir`");
    StarterFiles.requireUnused(askedSecrets(), "omit `--ask-passwords` to keep using it");
  }

  private List<Path> askedSecrets() {
    return secretsFolder == null ? List.of() : machines.secretFiles();
  }

  @Override
  public String textWith(Starter starter) {
    return "# yaml-language-server: $schema="
        + StarterCommand.manual("schema/cluster.schema.json").toUri()
        + "\n#\n"
        + starter.fill();
  }

  @Override
  public StarterReview review(String text) {
    return StarterReview.ofNewFile(text, machines.devices(), new StarterVerifier(err));
  }

  @Override
  public String featureTemplateOf(Starter starter) {
    return starter.featureTemplate();
  }

  @Override
  public List<String> write(String clusterText, String feature) throws IOException {
    StarterFiles.create(
        Map.of(clusterFile(), clusterText, featureFile(), feature),
        PasswordPrompt.askFor(askedSecrets(), err));
    return Stream.concat(Stream.of(clusterFile(), featureFile()), askedSecrets().stream())
        .map(file -> "Created " + file)
        .toList();
  }

  @Override
  public List<String> preparations() {
    List<String> steps = new ArrayList<>();
    steps.add(
        "Unless the cluster exists, create it with `drover cluster init`"
            + (machines.isPair() ? " and its option `--reach`." : "."));
    if (secretsFolder == null) {
      for (Path file : machines.secretFiles()) {
        steps.add(
            "On every node, store a device's secret as one line that only root can read: "
                + quote(file));
      }
    } else if (!machines.secretFiles().isEmpty()) {
      steps.add(
          "Copy the secrets to every other node: scp -rp %s root@NODE:%s"
              .formatted(quote(secretsFolder), quote(secretsFolder.resolveSibling(""))));
    }
    if (machines.hasWatchdogs()) {
      steps.add(
          "On every node but a witness, add `watchdog: /dev/watchdog` to site.yaml, and restart the daemon: see "
              + StarterCommand.manual("fencing.md"));
    }
    return steps;
  }

  private static String quote(Path path) {
    return ShellCommand.quote(path.toString());
  }
}
