package dev.drover.cli.migration;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.setup.DaysOption;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.PrintableText;
import dev.drover.format.corosync.CorosyncCluster;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.Severity;
import dev.drover.model.fact.FindingText;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.setup.ClusterFolder;
import dev.drover.setup.NewClusterNodes;
import dev.drover.setup.pacemaker.MigratedNodes;
import dev.drover.setup.pacemaker.PacemakerExport;
import dev.drover.setup.pacemaker.PacemakerVariables;
import dev.drover.state.ConfigurationOverride;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.verification.SignerChecks;
import dev.drover.verification.Verification;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Implements {@code drover migrate prepare}, which checks a Pacemaker cluster and creates Drover's
 * files.
 */
@Command(
    name = "prepare",
    description = {
      "List what cannot be carried over from a Pacemaker cluster, and create the cluster file and a directory for each node.",
      "No machine is contacted. The exit code is 1 if a finding, such as SBD or DLM, blocks the takeover, or if a pair has no fencing."
    },
    footer = "  drover migrate prepare cluster.xml corosync.conf --output-dir billing")
final class PrepareCommand implements Callable<Integer> {
  /** The cluster file, which the operator may edit. */
  static final String CLUSTER_FILE = "cluster.yaml";

  /** The same file without edits, by which a later import finds them. */
  static final String ORIGINAL_FILE = "cluster.yaml.orig";

  @Parameters(index = "0", paramLabel = "CIB", description = "The output of `cibadmin --query`.")
  private Path cibFile = Path.of("");

  @Parameters(
      index = "1",
      paramLabel = "COROSYNC_CONF",
      description = "The corosync.conf of the same cluster.")
  private Path corosyncFile = Path.of("");

  @Option(
      names = "--output-dir",
      paramLabel = "DIR",
      description =
          "The directory to create (default: the name of the cluster). It must not exist yet.")
  private @Nullable Path outputFolder;

  @Option(
      names = {"--dry-run", "--simulate"},
      description = "Only list the findings.")
  private boolean isDryRun;

  @Option(
      names = "--force",
      description =
          "Create the files despite SBD or DLM, for a cluster that is stopped before the migration.")
  private boolean isForced;

  @Option(
      names = "--without-fencing",
      description =
          "Create the files for a pair without fencing, which does not fail over until you choose a remedy. `--force` does so, too.")
  private boolean acceptsNoFencing;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The name of the cluster (default: the one in the files).")
  private @Nullable String clusterName;

  @Option(
      names = "--address",
      paramLabel = "NAME=HOST[:PORT][,HOST[:PORT]]",
      description = "Other addresses for a node. Repeat the option for each node.")
  private Map<String, String> addresses = Map.of();

  @Option(
      names = "--witness",
      paramLabel = "NAME=HOST[:PORT]",
      description =
          "A witness, instead of one on the host of the quorum device; `none` for no witness.")
  private @Nullable String witness;

  @Option(
      names = "--reach",
      paramLabel = "HOST[:PORT]",
      description =
          "An address that must answer before a member of a pair fences the other, as in `cluster init`.")
  private List<String> networkChecks = List.of();

  @Mixin private DaysOption days = new DaysOption();

  @Mixin private MigrationCheck check = new MigrationCheck();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, GeneralSecurityException, InputException {
    PrintWriter err = spec.commandLine().getErr();
    PacemakerExport export =
        PacemakerExport.read(cibFile, warning -> Diagnostics.warning(err, warning));
    String source = corosyncFile.toString();
    Configuration configuration = export.state().configuration();
    CorosyncCluster corosync =
        CorosyncCluster.read(
            YamlTreeReader.load(corosyncFile), source, configuration.memberNodes().size());
    MigratedNodes nodes = MigratedNodes.of(corosync, source, configuration, addresses.keySet());
    String name = chooseClusterName(corosync, configuration);
    NewClusterNodes clusterNodes = createNodes(name, nodes);
    clusterNodes.setNodeTimeout(corosync.token());
    String clusterFile = export.clusterFile();
    ClusterFileReader.readStored(clusterFile, "the cluster file of " + cibFile, mistake -> {});
    Verification found = check.run(export, err, nodes.voters());
    List<Finding> toChange =
        new ArrayList<>(
            isForced
                ? found.select(Severity.BLOCKS_CHANGE, Severity.BLOCKS_MIGRATION, Severity.BROKEN)
                : found.select(Severity.BLOCKS_CHANGE, Severity.BROKEN));
    found.findings().stream().filter(SignerChecks::haveFound).forEach(toChange::add);
    Path folder = outputFolder == null ? Path.of(name) : outputFolder;
    List<String> differences = new ArrayList<>(corosync.differences());
    if (!corosync.witnessHost().isEmpty()) {
      differences.add(nodes.describeWitness());
    }
    differences.addAll(nodes.differences());

    printList("Nodes of cluster `%s`".formatted(name), nodes.describe());
    printList("Different from Corosync", differences);
    List<String> omissions = new ArrayList<>(export.allOmissions());
    if (!configuration.tickets().isEmpty()) {
      omissions.add("booth: tickets keep their state, but only `drover ticket` changes it");
    }
    printList("Not carried over", omissions);
    printList(
        "Not carried over from this machine",
        PacemakerVariables.FILES.stream()
            .flatMap(file -> PacemakerVariables.describe(file).stream())
            .toList());
    printList(
        "Not in the cluster file, but carried over by `drover migrate import`", listState(export));
    printFindings(
        "Change these before the import, under Pacemaker or in " + CLUSTER_FILE, toChange);
    printFindings(
        "Other findings of `drover cluster verify` (until the import, add `-f %s` to their commands)"
            .formatted(folder.resolve(CLUSTER_FILE)),
        found.select(Severity.DANGER, Severity.WARNING, Severity.ADVICE).stream()
            .filter(finding -> !toChange.contains(finding))
            .toList());
    if (!isForced) {
      MigrationCheck.requireNoBlockers(found);
    }
    if (!isForced && !acceptsNoFencing) {
      MigrationCheck.requireFailover(configuration, nodes.voters(), !networkChecks.isEmpty());
    }
    if (isDryRun) {
      print(
          (toChange.isEmpty() ? "Nothing blocks the migration. " : "") + "No files were created.");
    } else {
      create(folder, clusterNodes, clusterFile);
    }
    if (!toChange.isEmpty()) {
      List<String> parts =
          toChange.stream()
              .map(each -> (each.subject() + " [" + each.check() + "]").strip())
              .toList();
      print(
          "Before the import, change what does not work under Drover: " + FindingText.names(parts));
    }
    return ExitCode.OK.number();
  }

  private String chooseClusterName(CorosyncCluster corosync, Configuration configuration) {
    if (clusterName != null) {
      return clusterName;
    }
    if (!corosync.name().isEmpty()) {
      return corosync.name();
    }
    return SettingSet.combine(configuration.options())
        .getOrDefault(Configuration.CLUSTER_NAME, "cluster");
  }

  /** Applies the options to the nodes, and checks them as {@code cluster init} does. */
  private NewClusterNodes createNodes(String name, MigratedNodes migrated) {
    Map<String, MigratedNodes.Node> nodes = migrated.nodes();
    try {
      if (witness != null) {
        nodes.values().removeIf(node -> node.role() == PeerRole.WITNESS);
        String[] words = witness.split("=", 2);
        if (!witness.equals("none")
            && (words.length < 2
                || nodes.put(words[0], new MigratedNodes.Node(PeerRole.WITNESS, words[1]))
                    != null)) {
          throw new IllegalArgumentException(
              "found `--witness %s`, expected `none`, or NAME=HOST with a new name"
                  .formatted(witness));
        }
      }
      addresses.forEach((node, hosts) -> {
        if (nodes.computeIfPresent(node, (key, old) -> new MigratedNodes.Node(old.role(), hosts))
            == null) {
          throw new IllegalArgumentException(
              "found `%s` in `--address`, expected one of %s"
                  .formatted(node, String.join(", ", nodes.keySet())));
        }
      });
      NewClusterNodes clusterNodes =
          new NewClusterNodes(name, SiteConfiguration.DEFAULT_REPLICATION_PORT);
      nodes.forEach((node, each) -> clusterNodes.add(node + "=" + each.hosts(), each.role()));
      networkChecks.forEach(clusterNodes::addNetworkCheck);
      return clusterNodes;
    } catch (IllegalArgumentException invalid) {
      throw new UsageException(invalid);
    }
  }

  /** Lists only names, because values may be secret. */
  private static List<String> listState(PacemakerExport export) {
    List<String> lines = new ArrayList<>();
    for (ConfigurationOverride each : export.overrides()) {
      lines.add(
          each.target().isEmpty()
              ? "the property " + each.name()
              : "the attribute %s of %s".formatted(each.name(), each.target()));
    }
    for (var node : PacemakerExport.transientAttributes(export.state()).entrySet()) {
      for (String name : node.getValue().keySet()) {
        lines.add("the transient attribute %s of %s".formatted(name, node.getKey()));
      }
    }
    for (TicketState ticket : export.state().status().tickets()) {
      lines.add("the state of the ticket " + ticket.id());
    }
    return lines;
  }

  private void create(Path folder, NewClusterNodes clusterNodes, String clusterFile)
      throws IOException, GeneralSecurityException {
    new ClusterFolder(folder)
        .create(clusterNodes, SiteConfiguration.DEFAULT_DATA_FOLDER, days.get());
    DurableFiles.createPrivate(folder.resolve(CLUSTER_FILE), clusterFile);
    DurableFiles.createPrivate(folder.resolve(ORIGINAL_FILE), clusterFile);
    print(
        "Created %s, and a directory for each node beside it.%nNext, copy each directory to /etc/drover on its node, and start Drover there. It manages nothing yet."
            .formatted(folder.resolve(CLUSTER_FILE)));
  }

  private void printList(String heading, List<String> lines) {
    if (!lines.isEmpty()) {
      print(heading + ":\n  " + String.join("\n  ", lines) + "\n");
    }
  }

  private void printFindings(String heading, List<Finding> findings) {
    printList(heading, MigrationCheck.describe(findings).lines().toList());
  }

  private void print(String text) {
    spec.commandLine().getOut().println(PrintableText.of(text));
    spec.commandLine().getOut().flush();
  }
}
