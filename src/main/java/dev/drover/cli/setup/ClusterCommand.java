package dev.drover.cli.setup;

import dev.drover.cli.archive.BackupCommand;
import dev.drover.cli.archive.ReportCommand;
import dev.drover.cli.archive.RestoreCommand;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.configuration.CibCommands;
import dev.drover.cli.configuration.ClusterStartCommand;
import dev.drover.cli.configuration.ClusterStopCommand;
import dev.drover.cli.configuration.ClusterVerifyCommand;
import dev.drover.cli.configuration.ClusterWaitCommand;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.model.DurationParser;
import dev.drover.setup.ClusterFolder;
import dev.drover.setup.NewClusterNodes;
import dev.drover.setup.NodeInstaller;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code drover cluster}, the parent of commands about a cluster as a whole. */
@Command(
    name = "cluster",
    description = "Create, start, stop, verify or back up a cluster, or change its nodes.",
    subcommands = {
      ClusterCommand.InitCommand.class,
      ClusterNodeCommand.class,
      ClusterRenewCommand.class,
      ClusterOperatorCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      ClusterSalvageCommand.class,
      ReportCommand.class,
      ClusterStartCommand.class,
      ClusterStopCommand.class,
      ClusterVerifyCommand.class,
      ClusterWaitCommand.class,
      CibCommands.SaveCommand.class,
      CibCommands.PushCommand.class
    })
public final class ClusterCommand extends CommandWithSubcommands {
  /** Implements {@code drover cluster init}, which creates certificates and site files. */
  @Command(
      name = "init",
      description = {
        "Create the certificate authority of a new cluster, and a directory for each node with its certificate, key and site.yaml.",
        "Existing files are not overwritten. Without --install, no other machine is contacted. The authority is valid for 20 years."
      },
      footer =
          "  drover cluster init --cluster shop --member node1=10.0.0.1 --member node2=10.0.0.2 --reach 10.0.0.254 --output-dir ./shop")
  static final class InitCommand implements Callable<Integer> {
    @Option(
        names = "--cluster",
        paramLabel = "NAME",
        required = true,
        description = "The name of the cluster.")
    private String cluster = "";

    @Option(
        names = "--member",
        paramLabel = "NAME=HOST[:PORT][,HOST[:PORT]]",
        required = true,
        description =
            "A node that votes and runs resources, with an address for each link (default port: 7800). Repeat the option for each member.")
    private List<String> members = List.of();

    @Option(
        names = "--witness",
        paramLabel = "NAME=HOST[:PORT]",
        description = "A node that votes and runs no resources.")
    private List<String> witnesses = List.of();

    @Option(
        // The Ansible role of release 0.7.0 uses the second name.
        names = {"--worker", "--agent"},
        paramLabel = "NAME=HOST",
        description = "A worker node, which runs resources and has no vote.")
    private List<String> workers = List.of();

    @Mixin private ReachOptions reach = new ReachOptions();

    @Option(
        names = "--replication-port",
        paramLabel = "PORT",
        defaultValue = "" + SiteConfiguration.DEFAULT_REPLICATION_PORT,
        description =
            "The port for replication (default: ${DEFAULT-VALUE}). Members on the same host use the next free ports.")
    private int replicationPort;

    @Option(
        names = "--node-timeout",
        paramLabel = "TIME",
        description =
            "How long a machine may not answer before it is fenced, from 1s to 10min (default: 1s). One that a hypervisor fences has at least 10s.")
    private String nodeTimeout = "1s";

    @Option(
        names = "--data",
        paramLabel = "DIR",
        description =
            "The directory in which nodes store their persistent data (default: /var/lib/drover). A relative path is resolved against the directory of site.yaml.")
    private Path dataFolder = SiteConfiguration.DEFAULT_DATA_FOLDER;

    @Mixin private DaysOption days = new DaysOption();

    @Option(
        // The Ansible role of release 0.7.0 uses the second name.
        names = {"--output-dir", "--output"},
        paramLabel = "DIR",
        description =
            "The directory to create (default: the name of the cluster). It must not exist yet.")
    private @Nullable Path outputFolder;

    @Option(
        names = "--install",
        description =
            "Copy the directory of each member and witness to its machine, and start Drover there. Other machines are reached by SSH as root.")
    private boolean isInstalled;

    @Option(
        names = "--if-missing",
        description = "Do nothing if the directory exists, and has this cluster with these nodes.")
    private boolean acceptsExisting;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException, GeneralSecurityException, InputException {
      if (isInstalled && !workers.isEmpty()) {
        throw new UsageException(
            "found `--worker` with `--install`, expected only members and witnesses\nhint: install worker nodes manually, as docs/worker-nodes.md describes");
      }
      if (isInstalled && acceptsExisting) {
        throw new UsageException("expected either `--install` or `--if-missing`");
      }
      NewClusterNodes clusterNodes;
      try {
        clusterNodes = new NewClusterNodes(cluster, replicationPort);
        members.forEach(text -> clusterNodes.add(text, PeerRole.MEMBER));
        witnesses.forEach(text -> clusterNodes.add(text, PeerRole.WITNESS));
        workers.forEach(text -> clusterNodes.add(text, PeerRole.WORKER));
        reach.addTo(clusterNodes);
        clusterNodes.setNodeTimeout(readNodeTimeout());
      } catch (IllegalArgumentException invalid) {
        throw new UsageException(invalid);
      }
      int voters = members.size() + witnesses.size();
      if (voters > NodeList.MAX_VOTERS) {
        Diagnostics.warning(
            spec.commandLine().getErr(),
            "found %d members and witnesses, but at most %d are supported%nhint: declare the other nodes with `--worker`"
                .formatted(voters, NodeList.MAX_VOTERS));
      }
      ClusterFolder folder =
          new ClusterFolder(outputFolder == null ? Path.of(cluster) : outputFolder);
      if (acceptsExisting && Files.exists(folder.path())) {
        folder.requireNodes(clusterNodes);
        print("%s has this cluster already.%n".formatted(folder.path()));
        return ExitCode.OK.number();
      }
      reach.requireChoice(clusterNodes);
      if (isInstalled) {
        install(clusterNodes, folder);
      } else {
        folder.create(clusterNodes, dataFolder, days.get());
        print(describe(clusterNodes, folder, days.get()));
      }
      return ExitCode.OK.number();
    }

    private Duration readNodeTimeout() {
      return DurationParser.parseTyped(nodeTimeout)
          .filter(
              time -> time.toSeconds() >= 1 && time.compareTo(SiteConfiguration.Timeouts.MAX) <= 0)
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "found `--node-timeout %s`, expected a time from 1s to 10min"
                      .formatted(nodeTimeout)));
    }

    private void install(NewClusterNodes clusterNodes, ClusterFolder folder)
        throws IOException, GeneralSecurityException, InputException {
      NodeInstaller installer = NodeInstaller.create(clusterNodes.nodes());
      installer.checkMachines();
      folder.create(clusterNodes, dataFolder, days.get());
      installer.install(folder);
      NodeInstaller.awaitLeader(
          SiteFileReader.read(folder.nodeFolder(NewClusterNodes.OPERATOR).resolve("site.yaml")));
      print(
          "The cluster `%s` runs on %s.%nMove the directory `%s` to a machine outside the cluster, because it can issue certificates.%n"
              .formatted(
                  clusterNodes.cluster(),
                  clusterNodes.nodes().stream()
                      .map(NewClusterNodes.NewNode::name)
                      .collect(Collectors.joining(", ")),
                  folder.path()));
    }

    private void print(String text) {
      spec.commandLine().getOut().print(text);
      spec.commandLine().getOut().flush();
    }

    static String describe(NewClusterNodes clusterNodes, ClusterFolder folder, int days) {
      StringBuilder text = new StringBuilder();
      text.append("Created the files of cluster `%s`:%n".formatted(clusterNodes.cluster()));
      Map<Path, String> rows = new LinkedHashMap<>();
      for (NewClusterNodes.NewNode node : clusterNodes.nodes()) {
        rows.put(folder.nodeFolder(node.name()), node.role().text());
      }
      rows.put(
          folder.nodeFolder(NewClusterNodes.OPERATOR),
          "for operators, who can send commands from any machine");
      rows.put(
          folder.path().resolve("authority.key"), "issues certificates: do not copy it to a node");
      int width = rows.keySet().stream().mapToInt(path -> path.toString().length()).max().orElse(1);
      rows.forEach(
          (path, purpose) -> text.append(("  %-" + width + "s  %s%n").formatted(path, purpose)));
      text.append(
          "%nNext, copy the directory of each node to that node (as root; %s must not exist there yet):%n"
              .formatted(NodeInstaller.INSTALLATION_FOLDER));
      for (NewClusterNodes.NewNode node : clusterNodes.nodes()) {
        text.append(
            "  scp -rp %s root@%s:%s%n"
                .formatted(
                    ShellCommand.quote(folder.nodeFolder(node.name()).toString()),
                    node.addresses().get(0).bracketedHost(),
                    NodeInstaller.INSTALLATION_FOLDER));
      }
      text.append(
          "%nThen start the daemon on each member and witness (as root):%n  systemctl enable --now drover%n"
              .formatted());
      if (clusterNodes.nodes().stream().anyMatch(node -> node.role() == PeerRole.WORKER)) {
        text.append("Start worker nodes as docs/worker-nodes.md describes.%n".formatted());
      }
      text.append(
          "%nCommands then work on members and witnesses. Other machines need the directory `%s`, whose certificate expires in %d days.%n"
              .formatted(NewClusterNodes.OPERATOR, days));
      return text.toString();
    }
  }
}
