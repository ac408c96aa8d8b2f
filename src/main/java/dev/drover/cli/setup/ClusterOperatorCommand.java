package dev.drover.cli.setup;

import dev.drover.change.ClusterStore;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.SpellingSuggestion;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.setup.ClusterFolder;
import dev.drover.setup.NewClusterNodes;
import dev.drover.state.OperatorRevocation;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover cluster operator}, which creates certificates for people. */
@Command(name = "operator", description = "Add or remove operators, each with a certificate.")
final class ClusterOperatorCommand extends CommandWithSubcommands {

  @Command(
      name = "add",
      description = {
        "Create a directory with a certificate, key and site.yaml for a person or program.",
        "The events of the cluster name the operator of each change."
      },
      footer = "  drover cluster operator add ann --role operate --directory ./shop")
  int add(
      @Option(
              names = "--role",
              paramLabel = "ROLE",
              required = true,
              description =
                  "What the operator may do: `read` shows everything but passwords, `operate` also decides where services run and sees the passwords of agents, `administer` also changes the configuration.")
          OperatorRole role,
      @Mixin DaysOption days,
      @Option(names = "--if-missing", description = "Do nothing if it exists with this role.")
          boolean acceptsExisting,
      @Parameters(index = "0", paramLabel = "NAME", description = "The name of the operator.")
          String name,
      @Mixin DirectoryOption directory)
      throws IOException, InputException {
    Path folderPath = directory.require();
    ClusterFolder clusterFolder = new ClusterFolder(folderPath);
    checkName(clusterFolder, name);
    X509Certificate certificate;
    PrintWriter out = spec.commandLine().getOut();
    try {
      if (acceptsExisting && clusterFolder.hasOperator(name, role)) {
        out.printf("%s has this operator already.%n", folderPath);
        return ExitCode.OK.number();
      }
      certificate = clusterFolder.addOperator(name, role, days.get());
    } catch (GeneralSecurityException unusable) {
      throw new InputException(
          folderPath.toString(),
          String.valueOf(unusable.getMessage()),
          "the certificate and key of the cluster's authority");
    } catch (IllegalArgumentException invalid) {
      throw new UsageException(invalid);
    }
    Path folder = clusterFolder.operatorFolder(name);
    out.printf(
        "Created %s for `%s` with the role `%s`, valid until %s.%n",
        folder, name, role, certificate.getNotAfter().toInstant());
    out.printf(
        "Next, copy this directory to a machine of `%s`. Select it with `--site %s/site.yaml`, or install it as /etc/drover.%n",
        name, folder.getFileName());
    if (role != OperatorRole.ADMINISTER) {
      out.println("Members of older releases reject this certificate: upgrade them first.");
    }
    return ExitCode.OK.number();
  }

  @Command(
      name = "remove",
      description = {
        "Revoke all current certificates of an operator in the running cluster. Only a certificate that `operator add` creates later for the same name is accepted.",
        "Members that run an older release ignore the revocation."
      },
      footer = "  drover cluster operator remove ann")
  int remove(
      @Mixin SiteOption site,
      @Parameters(index = "0", paramLabel = "NAME", description = "The name of the operator.")
          String name,
      @Mixin DirectoryOption directory)
      throws IOException, InputException {
    if (!PeerIdentity.isValidName(name) || name.equals(site.readOperatorSite().node())) {
      throw new UsageException(
          "found `%s`, expected the name of an operator other than yourself".formatted(name));
    }
    CommandSender sender = site.createSender();
    warnIfUnknown(sender, name, directory.find());
    var revocation = new OverrideConfiguration(OperatorRevocation.of(name));
    return sender.print(ClusterStore.describeChange(sender.send(revocation)));
  }

  /** An unknown name is removed too, because the operator's directory may have been deleted. */
  private static void warnIfUnknown(CommandSender sender, String name, @Nullable Path folderPath)
      throws IOException {
    if (folderPath == null) {
      sender.warn(
          "the name `%s` is not checked, because the cluster keeps no list of operators%nhint: add `--directory` with the directory that `drover cluster init` created"
              .formatted(name));
      return;
    }
    List<String> known = new ClusterFolder(folderPath).findOperators();
    if (!known.contains(name)) {
      sender.warn(
          "%s has no operator `%s`%s"
              .formatted(folderPath, name, SpellingSuggestion.hintLine(name, known)));
    }
  }

  private void checkName(ClusterFolder clusterFolder, String name) {
    if (!PeerIdentity.isValidName(name)) {
      throw new UsageException(
          "found `%s`, expected the name of an operator: %s"
              .formatted(name, PeerIdentity.NAME_RULE));
    }
    if (name.startsWith(NewClusterNodes.OPERATOR) || Files.exists(clusterFolder.nodeFolder(name))) {
      throw new UsageException(
          "found `%s`, expected another name: this one is reserved or belongs to a node"
              .formatted(name));
    }
  }
}
