package dev.drover.cli.setup;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.Seconds;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.client.CommandClient;
import dev.drover.client.OperatorCertificate;
import dev.drover.format.InputException;
import dev.drover.protocol.OperatorRequest.CancelNodeChange;
import dev.drover.protocol.OperatorRequest.ChangeNodes;
import dev.drover.setup.ClusterFolder;
import dev.drover.setup.NodeFolders;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover cluster node}, which changes the nodes of a running cluster. */
@Command(name = "node", description = "Add, remove or replace a node of a running cluster.")
final class ClusterNodeCommand extends CommandWithSubcommands {
  private static final String NODE_LABEL = "NAME[=HOST[:PORT][,HOST[:PORT]]]";
  private static final String NODE_TEXT =
      "The new node, with an address for each link (default: its name, and port 7800).";
  private static final String REPEAT_TEXT =
      "If the command is interrupted, the cluster continues; run it again to finish.";

  /** The options of every change. */
  static final class ChangeFlags {
    @Option(
        names = "--force",
        description =
            "Accept that a node cannot be fenced afterwards, or that one member remains with a witness.")
    boolean isForced;

    @Option(
        names = "--skip-offline",
        description =
            "Proceed although other nodes are unreachable. They learn of the change when they return.")
    boolean skipsOffline;

    @Option(
        names = "--timeout",
        paramLabel = "TIME",
        converter = Seconds.class,
        defaultValue = "25min",
        description =
            "How long to wait for a node to leave, and for one to join (default: ${DEFAULT-VALUE}). The change continues after that.")
    private int timeoutSeconds;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    NodeChangeClient open(CommandClient client, @Nullable NodeFolders folders)
        throws IOException, GeneralSecurityException {
      if (timeoutSeconds < 0) {
        throw new UsageException("found `" + timeoutSeconds + "` seconds, expected 0 or more");
      }
      return new NodeChangeClient(
          senderOf(client, spec), folders, Duration.ofSeconds(timeoutSeconds));
    }

    NodeChangeClient open(SiteOption site, @Nullable Path folder)
        throws IOException, GeneralSecurityException, InputException {
      return open(createClient(site, folder, spec), foldersOf(folder));
    }
  }

  private static CommandSender senderOf(CommandClient client, CommandSpec spec) {
    return new CommandSender(client, spec.commandLine().getOut(), spec.commandLine().getErr());
  }

  private static CommandClient createClient(
      SiteOption site, @Nullable Path folder, CommandSpec spec) throws InputException {
    return folder == null
        ? site.createClient()
        : createClient(new ClusterFolder(folder).readOperatorSite(), spec);
  }

  /** Creates a client for the operator in a cluster directory. */
  static CommandClient createClient(SiteConfiguration operator, CommandSpec spec) {
    OperatorCertificate.findWarning(operator, Instant.now())
        .ifPresent(warning -> Diagnostics.warning(spec.commandLine().getErr(), warning));
    return new CommandClient(operator);
  }

  private static @Nullable NodeFolders foldersOf(@Nullable Path folder) {
    return folder == null ? null : new NodeFolders(new ClusterFolder(folder));
  }

  @FunctionalInterface
  private interface Change {
    void run() throws IOException, InputException, GeneralSecurityException, InterruptedException;
  }

  private static int run(@Nullable Path folder, Change change)
      throws IOException, InputException, InterruptedException {
    try {
      change.run();
    } catch (GeneralSecurityException unusable) {
      throw new InputException(
          String.valueOf(folder),
          String.valueOf(unusable.getMessage()),
          "the certificates and keys that `drover cluster init` created");
    }
    return ExitCode.OK.number();
  }

  @Command(
      name = "add",
      description = {
        "Add a member, witness or worker node, and create its directory with a certificate, key and site.yaml.",
        "The node is not fenced before its first start. " + REPEAT_TEXT
      },
      footer = "  drover cluster node add node3=10.0.0.3 --directory ./shop")
  int add(
      @Mixin NodeArrivalOptions arrival,
      @Mixin ChangeFlags flags,
      @Parameters(index = "0", paramLabel = NODE_LABEL, description = NODE_TEXT) String node,
      @Mixin DirectoryOption directory)
      throws IOException, InputException, InterruptedException {
    Path folder = directory.require();
    return run(folder, () -> arrival.add(null, node, new ClusterFolder(folder), flags));
  }

  @Command(
      name = "replace",
      description = {
        "Remove a node, and then add one in its place, with the same role unless an option gives another.",
        "With the same name, this changes the machine or the addresses of a node, and keeps its settings. "
            + REPEAT_TEXT
      },
      footer = "  drover cluster node replace node2 node4=10.0.0.4 --directory ./shop")
  int replace(
      @Mixin NodeArrivalOptions arrival,
      @Mixin ChangeFlags flags,
      @Parameters(index = "0", paramLabel = "OLD", description = "The name of the node to remove.")
          String old,
      @Parameters(index = "1", paramLabel = NODE_LABEL, description = NODE_TEXT) String node,
      @Mixin DirectoryOption directory)
      throws IOException, InputException, InterruptedException {
    Path folder = directory.require();
    requireName(old);
    return run(folder, () -> arrival.add(old, node, new ClusterFolder(folder), flags));
  }

  @Command(
      name = "remove",
      aliases = "delete",
      description = {
        "Move the resources of a node elsewhere, stop its daemon, remove it, and reject its certificate from then on.",
        "An unreachable node must have been fenced or confirmed off. " + REPEAT_TEXT
      },
      footer = "  drover cluster node remove node3")
  int remove(
      @Mixin SiteOption site,
      @Mixin ChangeFlags flags,
      @Parameters(index = "0", paramLabel = "NAME", description = "The name of the node.")
          String node,
      @Mixin DirectoryOption directory)
      throws IOException, InputException, InterruptedException {
    Path folder = directory.find();
    requireName(node);
    if (folder == null
        && site.readOperatorSite().node().equals(NodeList.NODE_OPERATOR_PREFIX + node)) {
      throw new UsageException(
          "the operator of `%s` is removed together with it%nhint: run this command on another machine"
              .formatted(node));
    }
    return run(
        folder,
        () -> {
          try (NodeChangeClient client = flags.open(site, folder)) {
            client.send(new ChangeNodes(node, null, flags.isForced, flags.skipsOffline));
            client.awaitRemoval(node, list -> list.wasRemoved(node));
            client.printRemoval(node, null);
          }
        });
  }

  private void requireName(String node) {
    if (!PeerIdentity.isValidName(node)) {
      throw new UsageException(
          "found `%s`, expected the name of a node: %s".formatted(node, PeerIdentity.NAME_RULE));
    }
  }

  @Command(
      name = "cancel",
      description = {
        "Cancel the change of nodes that is in progress.",
        "A node that is being removed stays, although its daemon may have been stopped. A node that is being added is removed."
      },
      footer = "  drover cluster node cancel")
  int cancel(@Mixin SiteOption site, @Mixin ChangeFlags flags, @Mixin DirectoryOption directory)
      throws IOException, InputException, InterruptedException {
    Path folder = directory.find();
    return run(
        folder,
        () -> {
          try (NodeChangeClient client = flags.open(site, folder)) {
            NodeList.Change running = client.nodes().change();
            if (running == null) {
              client.print("Nothing to cancel: no change of nodes is in progress.");
              return;
            }
            client.send(new CancelNodeChange(flags.isForced));
            String node = running.node();
            if (client.nodes().isChanging(node) || client.nodes().wasRemoved(node)) {
              client.awaitRemoval(node, list -> list.wasRemoved(node));
              client.printRemoval(node, null);
            } else {
              client.print(
                  "`%1$s` stays in the cluster. If its daemon has stopped, run `drover cluster start %1$s`."
                      .formatted(node));
            }
          }
        });
  }

  @Command(
      name = "list",
      description = "List the nodes with their roles and addresses, and a change in progress.",
      footer = "  drover cluster node list")
  int list(@Mixin SiteOption site, @Mixin OutputOption output, @Mixin DirectoryOption directory)
      throws IOException, InputException, InterruptedException {
    Path folder = directory.find();

    return run(
        folder,
        () -> {
          CommandSender sender = senderOf(createClient(site, folder, spec), spec);
          try (var client = new NodeChangeClient(sender, foldersOf(folder), Duration.ZERO)) {
            client.print(
                output.isJson()
                    ? NodeListing.toJson(client.nodes())
                    : NodeListing.toText(client.nodes(), client.progress()));
          }
        });
  }
}
