package dev.drover.cli.migration;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.SiteOption;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.model.task.Task;
import dev.drover.setup.pacemaker.MigratingCluster;
import dev.drover.setup.pacemaker.PacemakerExport;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code drover migrate back}, which ends all management and exports the state for
 * Pacemaker.
 */
@Command(
    name = "back",
    description = {
      "Stop managing and fencing, and write the configuration and state for Pacemaker.",
      "DIR/cib.xml has the configuration, in maintenance. DIR/status.sh sets the transient attributes and tickets. `drover migrate finish` lets Drover manage again."
    },
    footer = "  drover migrate back --output-dir for-pacemaker")
final class BackCommand implements Callable<Integer> {
  private static final String WATCHDOG_TIMEOUT = "fencing-watchdog-timeout";

  /** Pacemaker exits if it has a watchdog timeout without SBD. */
  private static final Set<String> DROPPED_OPTIONS =
      Set.of(MigrationPhase.OPTION, PacemakerExport.MAINTENANCE_MODE, WATCHDOG_TIMEOUT);

  @Mixin private SiteOption site = new SiteOption();

  @Option(
      names = "--output-dir",
      paramLabel = "DIR",
      required = true,
      description = "The directory to create. It must not exist yet.")
  private Path folder = Path.of("");

  @Option(
      names = "--force",
      description = "Continue although nodes are offline. Drover must not run on them again.")
  private boolean isForced;

  @Override
  public Integer call() throws IOException, InputException {
    if (Files.exists(folder)) {
      throw new FileAlreadyExistsException(folder.toString());
    }
    CommandSender sender = site.createSender();
    try (MigratingCluster cluster = new MigratingCluster(sender.openSession())) {
      checkNodes(cluster.read().state());
      Files.createDirectories(folder);
      cluster.startMigration();
      ClusterStateMachine idle =
          MigratingCluster.poll(cluster::read, each -> !isChangingResources(each.state()));
      if (isChangingResources(idle.state())) {
        Files.delete(folder);
        throw MigratingCluster.rejection(
            "the cluster is in maintenance now, but still starting or stopping a resource\nhint: run the command again");
      }
      write(idle.state(), idle.snapshot(), sender);
    }
    return sender.print(
        "Drover no longer manages or fences. Created %s and %s.%nNext, stop and mask Drover on all nodes, worker nodes first, and start Pacemaker."
            .formatted(folder.resolve("cib.xml"), folder.resolve("status.sh")));
  }

  /** Returns whether an operation other than a monitor has no result yet. */
  static boolean isChangingResources(ClusterState state) {
    return state.status().nodes().stream()
        .filter(node -> node.belongsToCluster() || node.remote())
        .flatMap(node -> node.history().stream())
        .flatMap(history -> history.operations().stream())
        .anyMatch(operation ->
            operation.runningTask() != null && operation.runningTask() != Task.MONITOR);
  }

  /** A member that misses the change would act on its own when it loses quorum. */
  private void checkNodes(ClusterState state) throws IOException {
    List<String> offline =
        new ArrayList<>(
            RemoteNodes.declaredIn(state.configuration()).nodes().stream()
                .map(NodeConfig::name)
                .toList());
    if (offline.isEmpty()) {
      throw MigratingCluster.rejection(
          "the cluster has no configuration, so Drover manages nothing\nhint: stop Drover on all nodes");
    }
    offline.removeAll(MigratingCluster.onlineNodes(state));
    if (!isForced && !offline.isEmpty()) {
      throw MigratingCluster.rejection(
          "nothing was changed: %s would not learn of the maintenance%nhint: start Drover there, or turn the machine off and use `--force`"
              .formatted(String.join(", ", offline)));
    }
  }

  private void write(ClusterState state, ClusterStateSnapshot snapshot, CommandSender sender)
      throws IOException, InputException {
    Configuration configuration =
        ConfigurationSettings.replaceSets(state.configuration(), BackCommand::forPacemaker);
    StringWriter cib = new StringWriter();
    CibWriter.writeForPacemaker(
        new ClusterState(
            configuration, new ReportedClusterStatus(true, null, null, List.of(), List.of())),
        templates(snapshot),
        cib,
        part -> sender.warn("Pacemaker will reject " + part));
    DurableFiles.createPrivate(folder.resolve("cib.xml"), cib.toString());
    DurableFiles.createPrivate(folder.resolve("status.sh"), script(state));
    if (!SettingSet.combine(state.configuration().options())
        .getOrDefault(WATCHDOG_TIMEOUT, "0")
        .matches("0+[a-z]*")) {
      sender.warn(
          "`%s` was left out, because Pacemaker needs SBD for it".formatted(WATCHDOG_TIMEOUT));
    }
    if (CheckConfig.hasChecksOrRoles(configuration)) {
      sender.warn("Pacemaker runs neither `checks` nor `roles`");
    }
    warnOfSecretFiles(configuration, sender);
    if (!snapshot.rules().isEmpty()) {
      sender.warn("Pacemaker does not run the cluster's own rules");
    }
    snapshot.overrides().stream()
        .filter(override -> override.kind() == ConfigurationOverride.Kind.LOCATION)
        .forEach(override ->
            sender.warn(
                override.describe() + ": this becomes a location constraint without an end"));
  }

  private static void warnOfSecretFiles(Configuration configuration, CommandSender sender) {
    ConfigurationSettings.list(configuration).stream()
        .filter(setting -> Secrets.isFileReference(setting.name(), setting.value()))
        .map(setting ->
            "`%s` of %s is a `secret-file:` value, which Pacemaker takes literally%nhint: replace it with the secret in cib.xml before you give that file to Pacemaker"
                .formatted(setting.name(), setting.owner().name()))
        .distinct()
        .forEach(sender::warn);
  }

  private static List<ResourceConfig> templates(ClusterStateSnapshot snapshot)
      throws IOException, InputException {
    String name = snapshot.configurationName();
    ProblemCollector problems = new ProblemCollector(name);
    return (ConfigurationTextReader.isCibName(name)
            ? CibReader.readWithTemplates(snapshot.configurationText(), name)
            : ClusterFileReader.readWithTemplates(
                YamlTreeReader.parse(snapshot.configurationText(), problems), problems))
        .templates();
  }

  /**
   * Merges the overrides into the file's sets: Pacemaker's tools do not change a name that occurs
   * twice.
   */
  private static List<SettingSet> forPacemaker(
      Section section, String owner, List<SettingSet> sets) {
    List<SettingSet> all = new ArrayList<>(sets);
    if (section == Section.CLUSTER_OPTIONS) {
      all = new ArrayList<>(SettingSet.without(sets, DROPPED_OPTIONS::contains));
      all.add(
          SettingSet.unconditional(
              "cib-bootstrap-options", Map.of(PacemakerExport.MAINTENANCE_MODE, "true")));
    }
    return all.size() < 2 || all.stream().anyMatch(set -> set.condition() != null)
        ? all
        : List.of(all.get(all.size() - 1).withValues(new TreeMap<>(SettingSet.combine(all))));
  }

  private static String script(ClusterState state) {
    List<Stream<String>> commands = new ArrayList<>();
    for (var node : PacemakerExport.transientAttributes(state).entrySet()) {
      for (var each : node.getValue().entrySet()) {
        commands.add(
            Stream.of(
                "attrd_updater",
                "--node=" + node.getKey(),
                "--name=" + each.getKey(),
                "--update=" + each.getValue()));
      }
    }
    for (TicketState ticket : state.status().tickets()) {
      String id = "--ticket=" + ticket.id();
      commands.add(
          Stream.of("crm_ticket", id, ticket.granted() ? "--grant" : "--revoke", "--force"));
      commands.add(
          Stream.of("crm_ticket", id, ticket.standby() ? "--standby" : "--activate", "--force"));
    }
    return commands.stream()
        .map(words -> words.map(ShellCommand::quote).collect(Collectors.joining(" ", "", "\n")))
        .collect(
            Collectors.joining(
                "",
                "#!/bin/sh\n# Gives Pacemaker the transient attributes and tickets of Drover. Run it once all nodes are online.\nset -e\n",
                ""));
  }
}
