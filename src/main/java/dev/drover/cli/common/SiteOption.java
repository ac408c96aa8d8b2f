package dev.drover.cli.common;

import dev.drover.client.ClusterAccess;
import dev.drover.client.CommandClient;
import dev.drover.client.OperatorCertificate;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.core.NodeListFile;
import dev.drover.format.InputException;
import dev.drover.protocol.socket.CommandSocket;
import dev.drover.setup.SiteFile;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --site} option, which selects the site file and thereby the cluster. */
public final class SiteOption {
  private static final Path DEFAULT_FILE = Path.of("/etc/drover/site.yaml");

  @Option(
      names = "--site",
      paramLabel = "FILE",
      description =
          "The site file (default: $DROVER_SITE, or /etc/drover/site.yaml). Commands for a running cluster need an operator's site file. If FILE belongs to a node, they use `operator/site.yaml` in the same directory.")
  private @Nullable Path file;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  private boolean hasCheckedExpiry;

  /** Creates an option with a value, for a command that declares the option itself. */
  public static SiteOption of(Path file, CommandSpec spec) {
    SiteOption site = of(file);
    site.spec = spec;
    return site;
  }

  /** Creates an option with a value, outside a command. Its senders need explicit writers. */
  public static SiteOption of(Path file) {
    SiteOption site = new SiteOption();
    site.file = file;
    return site;
  }

  /** Reads the site file that the option selects. */
  public SiteConfiguration readSite() throws InputException {
    return new SiteFile(file()).read();
  }

  /** Creates a sender for commands to the cluster of the selected site file. */
  public CommandSender createSender() throws InputException {
    return createSender(spec.commandLine().getOut(), spec.commandLine().getErr());
  }

  /** Creates a sender that prints responses to the given writers. */
  public CommandSender createSender(PrintWriter out, PrintWriter err) throws InputException {
    return new CommandSender(createClient(err), out, err);
  }

  /** Creates a client, and prints a warning about its certificate to the given writer. */
  public CommandClient createClient(PrintWriter err) throws InputException {
    CommandClient client = createClient();
    warnOfExpiry(client.site(), err);
    return client;
  }

  /**
   * Creates a client. If the site file is that of a member, it prefers the daemon of that member.
   */
  public CommandClient createClient() throws InputException {
    SiteConfiguration operator = readOperatorSite();
    SiteConfiguration selected = Files.exists(file()) ? readSite() : operator;
    SiteFile selectedFile = new SiteFile(file());
    SiteFile operatorFile =
        Files.exists(file()) && selected.role() == PeerRole.OPERATOR
            ? selectedFile
            : selectedFile.ofOperator();
    return new CommandClient(
        access(),
        operator,
        selected.role() == PeerRole.MEMBER ? CommandSocket.in(selected.dataFolder()) : null,
        operatorFile::tryToFollow);
  }

  /** Returns how the command reaches the members. Outside a command, that is the network. */
  public ClusterAccess access() {
    if (spec == null || spec.commandLine() == null) {
      return ClusterAccess.NETWORK;
    }
    return ClusterAccessBinding.find(spec.commandLine());
  }

  /** Returns all files on which {@link #createClient} depends, including missing ones. */
  public List<Path> clientFiles() {
    Path selected = file();
    Path operator = new SiteFile(selected).ofOperator().path();
    return List.of(
        selected,
        NodeListFile.beside(selected).path(),
        operator,
        NodeListFile.beside(operator).path());
  }

  /** Logs it if the node of a site file is known to be removed, and returns whether it is. */
  public static boolean reportRemoval(SiteConfiguration site, DaemonLogger logger)
      throws IOException {
    Optional<String> removal = NodeDirectory.findRemoval(site);
    removal.ifPresent(logger::warn);
    return removal.isPresent();
  }

  /**
   * Has the selected site file follow the nodes that a daemon knows, so that they outlast its data.
   */
  public void follow(NodeDirectory nodes) {
    SiteFile siteFile = new SiteFile(file());
    nodes.onChange(siteFile::tryToFollow);
    siteFile.tryToFollow(nodes.site().nodeList());
  }

  /** Returns the selected site file. */
  public Path file() {
    Path selected = file;
    if (selected != null) {
      return selected;
    }
    String fromEnvironment = System.getenv("DROVER_SITE");
    return fromEnvironment == null ? DEFAULT_FILE : Path.of(fromEnvironment);
  }

  /**
   * Reads the site file of an operator: the selected one, or the one in the directory {@code
   * operator} beside it. A node's certificate is never used, because members would take the sender
   * for that node's daemon.
   */
  public SiteConfiguration readOperatorSite() throws InputException {
    SiteConfiguration operator = findOperatorSite();
    if (spec != null && spec.commandLine() != null) {
      warnOfExpiry(operator, spec.commandLine().getErr());
    }
    return operator;
  }

  /** Warns if an operator's certificate expires soon, unless this option has done that before. */
  private void warnOfExpiry(SiteConfiguration operator, PrintWriter err) {
    if (!hasCheckedExpiry) {
      hasCheckedExpiry = true;
      OperatorCertificate.findWarning(operator, Instant.now())
          .ifPresent(warning -> Diagnostics.warning(err, warning));
    }
  }

  private SiteConfiguration findOperatorSite() throws InputException {
    Path selected = file();
    Path operatorFile = selected.resolveSibling(PeerRole.OPERATOR.text()).resolve("site.yaml");
    boolean hasOperatorFile = Files.exists(operatorFile);
    if (Files.exists(selected) || !hasOperatorFile) {
      SiteConfiguration site = new SiteFile(selected).read();
      if (site.role() == PeerRole.OPERATOR) {
        return site;
      } else if (!hasOperatorFile) {
        throw wrongRole(selected, site.role(), operatorFile);
      }
    }
    SiteConfiguration site = new SiteFile(operatorFile).read();
    if (site.role() != PeerRole.OPERATOR) {
      throw wrongRole(operatorFile, site.role(), operatorFile);
    }
    return site;
  }

  private static InputException wrongRole(Path file, PeerRole role, Path operatorFile) {
    return new InputException(
        file.toString(),
        role.text(),
        "the role `operator`: only the node's daemon may use the certificate of a node",
        "copy the directory `operator` that `drover cluster init` created to "
            + operatorFile.resolveSibling(""));
  }
}
