package dev.drover.cli.migration;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.foreign.ForeignFormat;
import dev.drover.format.yaml.ClusterFileMerger;
import dev.drover.format.yaml.ClusterFileMerger.MergeResult;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.TicketConstraint;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.SetAttribute;
import dev.drover.protocol.OperatorRequest.SetTicket;
import dev.drover.setup.pacemaker.MigratingCluster;
import dev.drover.setup.pacemaker.PacemakerExport;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.EligibilityRecord;
import dev.drover.state.OperatorRevocation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code drover migrate import}, which gives a new cluster the last state of Pacemaker.
 */
@Command(
    name = "import",
    description = {
      "Give the new cluster the configuration, attributes, promotion scores and tickets of a Pacemaker cluster that is in maintenance.",
      "Drover probes the services, but neither manages nor fences before `drover migrate finish`. Your edits of DIR/cluster.yaml are merged with the changes in the CIB. The command may be repeated."
    },
    footer = "  drover migrate import cluster.xml billing")
final class ImportCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Parameters(
      index = "0",
      paramLabel = "CIB",
      description = "The output of `cibadmin --query`, taken just now.")
  private Path cibFile = Path.of("");

  @Parameters(
      index = "1",
      paramLabel = "DIR",
      description = "The directory that `drover migrate prepare` has created.")
  private Path folder = Path.of("");

  @Option(
      names = "--force",
      description =
          "Accept a CIB of a stopped cluster, nodes that do not run Drover yet or have rebooted since the export, SBD, DLM, unknown agents and parameters, and signers that lack a protection.")
  private boolean isForced;

  @Mixin private MigrationCheck check = new MigrationCheck();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    CommandSender sender = site.createSender();
    PacemakerExport export = PacemakerExport.read(cibFile, sender::warn);
    if (!isForced) {
      checkExport(export);
    }
    String converted = export.clusterFile();
    String text = merge(converted);
    Configuration configuration =
        ClusterFileReader.readStored(text, PrepareCommand.CLUSTER_FILE, mistake -> {})
            .configuration();
    List<String> nodes =
        RemoteNodes.declaredIn(configuration).nodes().stream().map(NodeConfig::name).toList();
    Map<String, Map<String, String>> attributes =
        PacemakerExport.transientAttributes(export.state());
    attributes.keySet().retainAll(nodes);
    List<ConfigurationOverride> overrides =
        export.overrides().stream()
            .filter(each -> each.target().isEmpty() || nodes.contains(each.target()))
            .toList();
    try (MigratingCluster cluster = new MigratingCluster(sender.openSession())) {
      ClusterStateMachine present = cluster.read();
      checkCluster(present.state(), attributes);
      checkReboots(present.state(), attributes);
      cluster.send(new PreviewConfiguration(file(text), List.of(), true));
      cluster.startMigration();
      // Agents read their attributes in the first probe, so the resources come last.
      if (!RemoteNodes.declaredIn(present.state().configuration()).nodes().stream()
          .map(NodeConfig::name)
          .toList()
          .containsAll(nodes)) {
        cluster.send(
            new ApplyConfiguration(
                file(nodes.stream().collect(Collectors.joining("\", \"", "nodes: [\"", "\"]\n"))),
                -1));
      }
      for (ConfigurationOverride earlier : present.snapshot().overrides()) {
        if (export.isOverride(earlier.kind(), earlier.name())
            && !OperatorRevocation.isRevocation(earlier)
            && !EligibilityRecord.isPart(earlier)
            && overrides.stream().noneMatch(earlier::hasSameSubject)) {
          cluster.send(new OverrideConfiguration(earlier.removal()));
        }
      }
      for (ConfigurationOverride override : overrides) {
        cluster.send(new OverrideConfiguration(override));
      }
      setAttributes(cluster, attributes, PacemakerExport.transientAttributes(present.state()));
      cluster.send(new ApplyConfiguration(file(text), -1));
      int tickets = setTickets(cluster, configuration, export.state().status().tickets());
      DurableFiles.replaceContent(
          folder.resolve(PrepareCommand.CLUSTER_FILE), text.getBytes(StandardCharsets.UTF_8));
      DurableFiles.replaceContent(
          folder.resolve(PrepareCommand.ORIGINAL_FILE), converted.getBytes(StandardCharsets.UTF_8));
      return sender.print(
          "Imported the configuration (permanent values: %d, transient attributes: %d, granted tickets: %d).%nNext, stop and mask Pacemaker and Corosync on all nodes, and run `drover migrate finish`."
              .formatted(
                  overrides.size(),
                  attributes.values().stream().mapToInt(Map::size).sum(),
                  tickets));
    }
  }

  private ConfigurationFile file(String text) {
    return new ConfigurationFile(PrepareCommand.CLUSTER_FILE, text, isForced, false);
  }

  private void checkExport(PacemakerExport export) throws IOException, InputException {
    if (!export.isInMaintenance()) {
      throw MigratingCluster.rejection(
          "%s: Pacemaker is not in maintenance, so stopping it would stop the services%nhint: run `crm_attribute --name maintenance-mode --update true`, and export the CIB again"
              .formatted(cibFile));
    }
    if (MigratingCluster.onlineNodes(export.state()).isEmpty()) {
      throw MigratingCluster.rejection(
          "%s: no node is online in its status, so attributes and tickets would be lost%nhint: use the output of `cibadmin --query`, not Pacemaker's own file"
              .formatted(cibFile));
    }
    if (BackCommand.isChangingResources(export.state())) {
      throw MigratingCluster.rejection(
          "%s: Pacemaker was still starting or stopping a resource%nhint: run `crm_resource --wait`, and export the CIB again"
              .formatted(cibFile));
    }
    MigrationCheck.requireNoBlockers(check.run(export, spec.commandLine().getErr()));
  }

  /** Returns the operator's file with the changes that the CIB has had since it was created. */
  private String merge(String converted) throws IOException, InputException {
    Path edited = folder.resolve(PrepareCommand.CLUSTER_FILE);
    String text = YamlTreeReader.load(edited);
    String original = YamlTreeReader.load(folder.resolve(PrepareCommand.ORIGINAL_FILE));
    if (text.equals(original)) {
      return converted;
    }
    ForeignFormat.reject(text, edited.toString(), "a cluster file");
    ClusterFileReader.readStored(text, edited.toString(), mistake -> {});
    MergeResult merged = ClusterFileMerger.merge(original, converted, text);
    if (!merged.conflicts().isEmpty()) {
      throw MigratingCluster.rejection(
          "nothing was changed, because both %s and %s have changed:%n  %s%nhint: undo these edits of the file, and repeat them after the import"
              .formatted(cibFile, edited, String.join("\n  ", merged.conflicts())));
    }
    return merged.text();
  }

  private void checkCluster(ClusterState present, Map<String, Map<String, String>> attributes)
      throws IOException {
    if (!present.configuration().resources().isEmpty()
        && MigrationPhase.of(present.configuration()) != MigrationPhase.STARTED) {
      throw MigratingCluster.rejection(
          "nothing was changed: this cluster manages resources already\nhint: use `drover config apply` to change them");
    }
    List<String> missing = new ArrayList<>(attributes.keySet());
    missing.removeAll(MigratingCluster.onlineNodes(present));
    if (!isForced && !missing.isEmpty()) {
      throw MigratingCluster.rejection(
          "nothing was changed: Drover does not run on %s, whose transient attributes would be lost%nhint: start it there, or use `--force` if the machine is down"
              .formatted(String.join(", ", missing)));
    }
    missing.forEach(attributes::remove);
  }

  /**
   * A transient attribute ends with a reboot. An old promotion score could promote a stale copy.
   */
  private void checkReboots(ClusterState present, Map<String, Map<String, String>> attributes)
      throws IOException {
    if (!Files.isRegularFile(cibFile)) {
      return; // a pipe has just been written
    }
    long ageMs = System.currentTimeMillis() - Files.getLastModifiedTime(cibFile).toMillis();
    List<String> rebooted = new ArrayList<>();
    for (NodeState node : present.status().nodes()) {
      long uptimeMs = node.get(NodeFlag.UPTIME, 0L);
      if (uptimeMs > 0 && uptimeMs < ageMs && attributes.containsKey(node.name())) {
        rebooted.add(node.name());
      }
    }
    if (!isForced && !rebooted.isEmpty()) {
      throw MigratingCluster.rejection(
          "nothing was changed: %s has rebooted since %s was written, so its promotion scores and other transient attributes are out of date%nhint: export the CIB again, or use `--force` to leave them out"
              .formatted(String.join(", ", rebooted), cibFile));
    }
    rebooted.forEach(attributes::remove);
  }

  /** Sets the attributes, and removes those of an earlier import. */
  private static void setAttributes(
      MigratingCluster cluster,
      Map<String, Map<String, String>> attributes,
      Map<String, Map<String, String>> earlier)
      throws IOException {
    for (Map.Entry<String, Map<String, String>> node : attributes.entrySet()) {
      TreeSet<String> names = new TreeSet<>(node.getValue().keySet());
      names.addAll(earlier.getOrDefault(node.getKey(), Map.of()).keySet());
      for (String name : names) {
        cluster.send(
            new SetAttribute(node.getKey(), name, node.getValue().get(name), Duration.ZERO));
      }
    }
  }

  /** Sets the state of each ticket that a constraint names, and counts those that are granted. */
  private static int setTickets(
      MigratingCluster cluster, Configuration configuration, List<TicketState> states)
      throws IOException {
    int granted = 0;
    for (String name :
        configuration.tickets().stream().map(TicketConstraint::ticket).distinct().toList()) {
      Optional<TicketState> state =
          states.stream().filter(ticket -> ticket.id().equals(name)).findFirst();
      boolean isGranted = state.filter(TicketState::granted).isPresent();
      cluster.send(new SetTicket(name, isGranted ? "granted" : "revoked"));
      if (state.filter(TicketState::standby).isPresent()) {
        cluster.send(new SetTicket(name, "standby"));
      }
      granted += isGranted ? 1 : 0;
    }
    return granted;
  }
}
