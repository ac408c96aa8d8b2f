package dev.drover.cli.starter;

import dev.drover.change.FileStore;
import dev.drover.cli.common.UsageException;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.format.Prose;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.YamlAppender;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.verification.Verification;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A cluster file to which a starter appends its resources and constraints, and nothing else. */
final class ExistingClusterFile implements Destination {
  /** The findings that say that a lost node may go on running its services. */
  private static final Set<String> MISSING_FENCING =
      Set.of("fencing-disabled", "no-fencing-device");

  private final Path file;
  private final String service;
  private final String text;
  private final Configuration configuration;
  private final StarterVerifier verifier;
  private final Verification before;

  /**
   * Reads a file.
   *
   * @param service the name of the new service
   */
  ExistingClusterFile(Path file, String service, PrintWriter err)
      throws IOException, InputException {
    this.file = file;
    this.service = service;
    verifier = new StarterVerifier(err);
    text = FileStore.read(file).text();
    if (InputFile.isXml(text)) {
      throw new InputException(
          file.toString(),
          new Prose("a CIB"),
          "a cluster file",
          "turn it into one with `drover config convert`");
    }
    ClusterState state = ClusterFileReader.read(text, file.toString());
    configuration = state.configuration();
    before = verifier.verify(state);
  }

  @Override
  public Path clusterFile() {
    return file;
  }

  @Override
  public Path featureFile() {
    return file.resolveSibling(service + ".feature");
  }

  @Override
  public List<String> members() {
    return configuration.memberNodes().stream().map(NodeConfig::name).toList();
  }

  @Override
  public List<String> nodes() {
    return RemoteNodes.declaredIn(configuration).nodes().stream().map(NodeConfig::name).toList();
  }

  @Override
  public boolean isPair() {
    return members().size() == 2 && witnesses().isEmpty();
  }

  private List<String> witnesses() {
    return StatedWitnesses.of(configuration).orElse(List.of());
  }

  @Override
  public Configuration existing() {
    return configuration;
  }

  @Override
  public void admit(Starter starter, List<String> nodes, boolean needsFencing) throws IOException {
    boolean isFencingEnabled = !SafeToRunTwice.isFencingDisabled(configuration);
    if (needsFencing || isFencingEnabled) {
      requireFencing(isFencingEnabled);
    }
    TemplateValues values = starter.values();
    values.putList("nodes", nodes).putList("witnesses", witnesses());
    if (isFencingEnabled) {
      values.setFlag("fencing");
    }
    configuration.resources().stream()
        .filter(each -> each.kind() == ResourceKind.GROUP)
        .findFirst()
        .ifPresent(group -> values.put("earlier-group", group.id()));
    ServiceClaims.requireDisjoint(
        file, configuration, StarterVerifier.read(starter.fill(), ignored -> {}).configuration());
    StarterFiles.requireUnused(
        List.of(featureFile()), "move it away, or choose another `" + StarterNames.OPTION + "`");
  }

  /** A suppression does not count, because it was written for the earlier services. */
  private void requireFencing(boolean isEnabled) {
    Optional<Finding> gap =
        StarterReview.allFindings(before)
            .filter(finding -> MISSING_FENCING.contains(finding.check()))
            .findFirst();
    if (!isEnabled || gap.isPresent()) {
      throw new UsageException(
          "%s: found %s, expected fencing for every node, because a silent machine may still run `%s`%nhint: add a fencing device for each node, and enable fencing: see %s"
              .formatted(
                  file,
                  gap.filter(finding -> !finding.subject().isEmpty())
                      .map(finding -> "no fencing device for `" + finding.subject() + "`")
                      .orElse("that fencing is disabled"),
                  service,
                  StarterCommand.manual("fencing.md")));
    }
  }

  @Override
  public String textWith(Starter starter) throws InputException {
    String addition = starter.fill();
    List<String> heading = addition.lines().takeWhile(line -> line.startsWith("#")).toList();
    String name = file.toString();
    String withResources = YamlAppender.append(text, name, addition, "resources", heading);
    return YamlAppender.append(withResources, name, addition, "constraints", List.of());
  }

  @Override
  public StarterReview review(String changed) {
    return StarterReview.ofAddition(changed, before, verifier);
  }

  @Override
  public String featureTemplateOf(Starter starter) {
    return Starter.FEATURE_FOR_ANY_NODE;
  }

  @Override
  public List<String> write(String cluster, String feature) throws IOException, InputException {
    if (!FileStore.read(file).text().equals(text)) {
      throw new UsageException(file + " was changed concurrently\nhint: run the command again");
    }
    StarterFiles.create(Map.of(featureFile(), feature), Map.of());
    try {
      DurableFiles.replaceContent(file, cluster.getBytes(StandardCharsets.UTF_8));
    } catch (IOException failure) {
      Files.delete(featureFile());
      throw failure;
    }
    return List.of("Added `%s` to %s".formatted(service, file), "Created " + featureFile());
  }

  @Override
  public List<String> preparations() {
    return List.of();
  }
}
