package dev.drover.cli.setup;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.setup.CertificateRenewal;
import dev.drover.setup.CertificateRenewal.RenewedFolder;
import dev.drover.setup.ClusterFolder;
import dev.drover.setup.NewClusterNodes;
import dev.drover.setup.NodeInstaller;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Implements {@code drover cluster renew}, which renews certificates and keys. */
@Command(
    name = "renew",
    description = {
      "Create new certificates and keys for all nodes and operators, or for one.",
      "The previous files are kept with `.old` added to their names."
    },
    footer = {
      "  drover cluster renew --directory ./shop",
      "  drover cluster renew --node node1 --directory ./shop"
    })
final class ClusterRenewCommand implements Callable<Integer> {
  @Option(
      names = "--node",
      paramLabel = "NAME",
      description = "Only this node, or an operator by the name of its directory.")
  private @Nullable String node;

  @Option(
      names = "--address",
      paramLabel = "HOST",
      description =
          "With --node: the current host name or IP address of the node, which replaces those in its certificate. Repeat the option for each address.")
  private List<String> addresses = List.of();

  @Mixin private DaysOption days = new DaysOption();

  @Mixin private DirectoryOption directory = new DirectoryOption();

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    ClusterFolder clusterFolder = new ClusterFolder(directory.require());
    String onlyNode = node;
    if (onlyNode == null && !addresses.isEmpty()) {
      throw new UsageException("`--address` requires `--node`");
    }
    List<RenewedFolder> renewed =
        renew(
            clusterFolder,
            onlyNode == null ? findAll(clusterFolder) : List.of(check(clusterFolder, onlyNode)));
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        onlyNode == null
            ? describe(clusterFolder, renewed)
            : describe(clusterFolder, renewed.get(0)));
    return ExitCode.OK.number();
  }

  private List<String> findAll(ClusterFolder clusterFolder) throws IOException {
    List<String> names = CertificateRenewal.findFolders(clusterFolder);
    if (names.isEmpty()) {
      throw new UsageException(
          "found no certificates in `%s`, expected the directory that `drover cluster init` created"
              .formatted(directory.require()));
    }
    return names;
  }

  private String check(ClusterFolder clusterFolder, String name) throws IOException {
    if (!PeerIdentity.isValidName(name) || !Files.isDirectory(clusterFolder.nodeFolder(name))) {
      throw UsageException.unknownWord(
          name,
          "a node that has a directory in " + directory.require(),
          CertificateRenewal.findFolders(clusterFolder));
    }
    return name;
  }

  private List<RenewedFolder> renew(ClusterFolder clusterFolder, List<String> names)
      throws IOException, InputException {
    try {
      return new CertificateRenewal(clusterFolder, Duration.ofDays(days.get()))
          .renew(names, addresses.stream().map(this::parseHost).toList());
    } catch (GeneralSecurityException unusable) {
      throw new InputException(
          directory.require().toString(),
          String.valueOf(unusable.getMessage()),
          "a certificate of `%s`, and the authority that issued it"
              .formatted(String.join("`, `", names)));
    } catch (IllegalArgumentException invalid) {
      throw new UsageException(invalid);
    }
  }

  private static String describe(ClusterFolder clusterFolder, RenewedFolder renewed) {
    return "Renewed the certificate and key of `%s`%s.%nNext, copy all files except site.yaml and `*.old` from %s to the directory on the node. A running Drover loads them within seconds.%n"
        .formatted(
            renewed.name(),
            describeExpiry(clusterFolder, renewed),
            ShellCommand.quote(clusterFolder.nodeFolder(renewed.name()).toString()));
  }

  private static String describeExpiry(ClusterFolder clusterFolder, RenewedFolder renewed) {
    return CertificateRenewal.isOperator(clusterFolder, renewed.name())
        ? ", valid until " + renewed.certificate().getNotAfter().toInstant()
        : "";
  }

  /** Returns the commands that copy the new files to all nodes. */
  private static String describe(ClusterFolder clusterFolder, List<RenewedFolder> all) {
    StringBuilder text = new StringBuilder();
    text.append(
        "Renewed the certificates and keys of %d nodes and operators.%n".formatted(all.size()));
    text.append(
        "%nNext, copy them to the nodes. A running Drover loads them within seconds:%n"
            .formatted());
    for (RenewedFolder each : all) {
      if (!CertificateRenewal.isOperator(clusterFolder, each.name())) {
        Path folder = clusterFolder.nodeFolder(each.name());
        String host = each.hosts().isEmpty() ? each.name() : each.hosts().get(0);
        appendCopy(text, folder.resolve(ClusterFolder.NODE_FILE_NAME), host, "");
        Path operator = folder.resolve(NewClusterNodes.OPERATOR);
        if (Files.isDirectory(operator)) {
          appendCopy(
              text,
              operator.resolve(NewClusterNodes.OPERATOR),
              host,
              NewClusterNodes.OPERATOR + "/");
        }
      }
    }
    List<RenewedFolder> operators =
        all.stream()
            .filter(each -> CertificateRenewal.isOperator(clusterFolder, each.name()))
            .toList();
    if (!operators.isEmpty()) {
      text.append("%nOperators on other machines need their new files, too:%n".formatted());
      for (RenewedFolder each : operators) {
        text.append(
            "  %s%s%n"
                .formatted(
                    clusterFolder.nodeFolder(each.name()), describeExpiry(clusterFolder, each)));
      }
      text.append("An operator who was removed stays removed.%n".formatted());
    }
    return text.toString();
  }

  /** Appends a command that copies a key and its certificate. */
  private static void appendCopy(StringBuilder text, Path files, String host, String subfolder) {
    text.append(
        "  scp -p %s.{key,pem} root@%s:%s/%s%n"
            .formatted(
                ShellCommand.quote(files.toString()),
                new Address(host, SiteConfiguration.DEFAULT_PORT).bracketedHost(),
                NodeInstaller.INSTALLATION_FOLDER,
                subfolder));
  }

  private String parseHost(String text) {
    return Address.parse(text, SiteConfiguration.DEFAULT_PORT)
        .map(Address::host)
        .orElseThrow(
            () -> new UsageException("found `" + text + "`, expected a DNS name or an IP address"));
  }
}
