package dev.drover.cli.setup;

import dev.drover.change.FailedCommandException;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.protocol.OperatorRequest.ChangeNodes;
import dev.drover.setup.ClusterFolder;
import dev.drover.setup.NewClusterNodes;
import dev.drover.setup.NodeFolders;
import dev.drover.setup.NodeInstaller;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options and the steps of the commands that add a node, alone or in place of another one. */
public final class NodeArrivalOptions {
  @Option(
      names = "--member",
      description = "The node votes and runs resources (default for `add`).")
  private boolean isMember;

  @Option(names = "--witness", description = "The node votes and runs no resources.")
  private boolean isWitness;

  @Option(
      names = "--worker",
      description = "The node is a worker node, which runs resources and has no vote.")
  private boolean isWorker;

  @Option(
      names = "--replication-port",
      paramLabel = "PORT",
      description =
          "The port for replication (default: that of the other members, or the next free one).")
  private @Nullable Integer replicationPort;

  @Option(
      names = "--install",
      description =
          "Copy the node's directory to its machine by SSH as root, start Drover there, and wait until the node has joined.")
  private boolean isInstalled;

  @Option(names = "--wait", description = "Wait until the node has joined, also without --install.")
  private boolean waits;

  @Option(names = "--days", paramLabel = "DAYS", hidden = true)
  private @Nullable Integer days;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /**
   * Adds a node, or continues with that.
   *
   * @param replaced the node to remove first; null if there is none
   * @param text {@code NAME[=HOST[:PORT][,HOST[:PORT]]]}
   */
  void add(
      @Nullable String replaced,
      String text,
      ClusterFolder folder,
      ClusterNodeCommand.ChangeFlags flags)
      throws IOException, InputException, GeneralSecurityException, InterruptedException {
    if (days != null) {
      Diagnostics.warning(
          spec.commandLine().getErr(),
          "`--days` has no effect, because the certificate of a node does not expire");
    }
    SiteConfiguration operator = folder.readOperatorSite();
    // Mistakes must show before the cluster changes.
    parse(operator.cluster(), text, null, operator.nodeList());
    folder.readAuthority();
    NodeFolders folders = new NodeFolders(folder);
    try (NodeChangeClient client =
        flags.open(ClusterNodeCommand.createClient(operator, spec), folders)) {
      NodeList before = client.nodes();
      NewClusterNodes parsed = parse(operator.cluster(), text, replaced, before);
      NewClusterNodes.NewNode node = parsed.nodes().get(0);
      String name = node.name();
      SiteConfiguration template = folders.readTemplate(replaced, node.role(), before);
      NodeInstaller installer = NodeInstaller.create(List.of(node));
      if (isInstalled) {
        installer.checkMachinesOf(operator.cluster(), formerNames(name, replaced, before));
      }
      List<SiteConfiguration.Member> others =
          before.members().stream()
              .filter(member -> !member.name().equals(name) && !member.name().equals(replaced))
              .toList();
      NodeList.NewNode arriving =
          new NodeList.NewNode(
              name,
              parsed.createMembers(others).stream().findFirst().orElse(null),
              folders.nextCertificateTime(name, before).toEpochMilli());
      client.send(new ChangeNodes(replaced, arriving, flags.isForced, flags.skipsOffline));
      if (replaced != null) {
        NodeList accepted = client.nodes();
        boolean isLeaving = accepted.isIn(NodeList.Phase.LEAVING, replaced);
        client.awaitRemoval(replaced, list -> !isLeaving || !list.keeps(replaced, accepted));
        if (!client.nodes().keeps(replaced, before)) {
          client.printRemoval(replaced, name);
        }
      }
      boolean isAwaited = client.nodes().isIn(NodeList.Phase.AWAITED, name);
      if (isAwaited) {
        folders.create(node, client.nodes(), template);
      }
      if (node.role() != PeerRole.WITNESS) {
        client.configure(name);
      }
      if (isAwaited && isInstalled) {
        installer.reinstall(folder);
      } else if (isAwaited) {
        client.print(describeNextSteps(node, folder));
      }
      if (isInstalled || waits || !isAwaited) {
        client.awaitArrival(name, isInstalled);
        if (client.nodes().wasRemoved(name)) {
          throw new FailedCommandException("the addition of `%s` was cancelled".formatted(name));
        }
        client.print(
            client.nodes().equals(before)
                ? "Nothing to change: `%s` is in the cluster with this role and these addresses."
                    .formatted(name)
                : "`%s` has joined the cluster.".formatted(name));
      }
    }
  }

  /** Returns the nodes whose machine a new node may take over. */
  public static List<String> formerNames(String name, @Nullable String replaced, NodeList nodes) {
    return Stream.concat(
            Stream.of(name, replaced).filter(Objects::nonNull),
            nodes.certifiedSince().keySet().stream().filter(nodes::wasRemoved))
        .distinct()
        .toList();
  }

  private NewClusterNodes parse(
      String cluster, String text, @Nullable String replaced, NodeList nodes) {
    if (Stream.of(isMember, isWitness, isWorker).filter(isGiven -> isGiven).count() > 1) {
      throw new UsageException("expected only one of `--member`, `--witness` and `--worker`");
    }
    String name = text.replaceFirst("=.*", "");
    PeerRole present = null;
    if (replaced != null) {
      // After an interruption, the replaced node may be gone, and the new one listed.
      present = nodes.roleOf(nodes.wasRemoved(replaced) ? name : replaced);
    }
    PeerRole role = chooseRole(present);
    int usualPort =
        nodes
            .member(name)
            .map(member -> member.replicationAddress().port())
            .orElseGet(() ->
                nodes.members().stream()
                    .mapToInt(member -> member.replicationAddress().port())
                    .min()
                    .orElseThrow());
    try {
      NewClusterNodes parsed =
          new NewClusterNodes(cluster, Objects.requireNonNullElse(replicationPort, usualPort));
      parsed.add(text.contains("=") ? text : text + "=" + text, role);
      return parsed;
    } catch (IllegalArgumentException invalid) {
      throw new UsageException(invalid);
    }
  }

  private PeerRole chooseRole(@Nullable PeerRole roleOfReplaced) {
    if (isWitness) {
      return PeerRole.WITNESS;
    }
    if (isWorker) {
      return PeerRole.WORKER;
    }
    return isMember || roleOfReplaced == null ? PeerRole.MEMBER : roleOfReplaced;
  }

  private static String describeNextSteps(NewClusterNodes.NewNode node, ClusterFolder folder) {
    String source = folder.nodeFolder(node.name()).toString();
    return "The cluster waits for `%s`. Next, copy its directory to its machine (%s must not exist there), and start Drover%s:%n  scp -rp %s root@%s:%s%n  ssh root@%s systemctl enable --now drover"
        .formatted(
            node.name(),
            NodeInstaller.INSTALLATION_FOLDER,
            node.role() == PeerRole.WORKER ? " as docs/worker-nodes.md describes" : "",
            ShellCommand.quote(source),
            node.addresses().get(0).bracketedHost(),
            NodeInstaller.INSTALLATION_FOLDER,
            node.addresses().get(0).host());
  }
}
