package dev.drover.setup;

import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileWriter;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the directory with a new cluster's certificates and site files, and adds operators to it.
 * The directory contains the certificate authority, and a directory for each node and for each
 * operator.
 */
public final class ClusterFolder {
  /** The name, without extension, of the files with a node's certificate and key. */
  public static final String NODE_FILE_NAME = "node";

  /**
   * The time that the certificates of the authority, of nodes and of their operators state. They
   * are accepted after it, too.
   */
  static final Duration LASTING_VALIDITY = Duration.ofDays(20 * 365);

  static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  private static final String AUTHORITY_KEY_README =
      """
      Anyone who has authority.key can issue certificates for any node of this cluster and for
      operators. Keep this directory where only authorized people can read it, and never copy
      authority.key to a node. Only `drover cluster renew`, `node add`, `node replace` and `operator add` need it.
      """;

  private final Path path;

  public ClusterFolder(Path path) {
    this.path = path;
  }

  public Path path() {
    return path;
  }

  /** Returns the directory of a node or of the operator. */
  public Path nodeFolder(String name) {
    return path.resolve(name);
  }

  /**
   * Creates the directory with all its files, or nothing if an error occurs.
   *
   * @param days how long the certificate of the first operator is valid
   * @throws FileAlreadyExistsException if the path exists already
   */
  public void create(NewClusterNodes clusterNodes, Path dataFolder, int days)
      throws IOException, GeneralSecurityException {
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(path.toString());
    }
    Path parent = path.toAbsolutePath().normalize().resolveSibling("");
    Files.createDirectories(parent);
    Path temporaryFolder = Files.createTempDirectory(parent, ".drover-init", OWNER_ONLY);
    try {
      writeFiles(temporaryFolder, clusterNodes, dataFolder, Duration.ofDays(days));
      Files.move(temporaryFolder, path, StandardCopyOption.ATOMIC_MOVE);
    } catch (DirectoryNotEmptyException createdMeanwhile) {
      throw new FileAlreadyExistsException(path.toString());
    } finally {
      DurableFiles.deleteWithoutSync(temporaryFolder);
    }
  }

  /** Checks that the directory has this cluster, and its nodes with their roles and addresses. */
  public void requireNodes(NewClusterNodes expected) throws InputException {
    // The site file of an operator lists no worker nodes.
    String voter = readOperatorSite().memberNames().get(0);
    SiteConfiguration site = SiteFile.in(nodeFolder(voter)).read();
    String found = describe(site);
    String wanted = describe(expected.createSiteConfigurations(path).values().iterator().next());
    if (!found.equals(wanted)) {
      String hint = "use `drover cluster node` to change the nodes of an existing cluster";
      throw new InputException(path.toString(), found, "`" + wanted + "`", hint);
    }
  }

  private static String describe(SiteConfiguration site) {
    return Stream.concat(
            site.members().stream().map(it -> it.role().text() + " " + it.name() + it.addresses()),
            site.workerNodes().stream().map(name -> "agent " + name))
        .sorted()
        .collect(Collectors.joining(", ", site.cluster() + ": ", ""));
  }

  /** Returns whether an operator has a directory, with a certificate for this role. */
  public boolean hasOperator(String name, OperatorRole role)
      throws IOException, GeneralSecurityException {
    PemFiles files = new PemFiles(operatorFolder(name));
    return Files.exists(files.folder())
        && PeerIdentity.of(files.readCertificate(NewClusterNodes.OPERATOR)).role()
            == role.certificateRole();
  }

  private static void writeFiles(
      Path temporaryFolder,
      NewClusterNodes clusterNodes,
      Path dataFolder,
      Duration operatorValidity)
      throws IOException, GeneralSecurityException {
    CertificateIssuer issuer = createIssuer();
    Credential authority = issuer.createAuthority(clusterNodes.cluster(), LASTING_VALIDITY);
    new PemFiles(temporaryFolder).writeAuthority(authority);
    DurableFiles.createPrivate(temporaryFolder.resolve("authority.key.txt"), AUTHORITY_KEY_README);
    for (Map.Entry<String, SiteConfiguration> each :
        clusterNodes.createSiteConfigurations(dataFolder).entrySet()) {
      SiteConfiguration site = each.getValue();
      Path folder = Files.createDirectory(temporaryFolder.resolve(each.getKey()), OWNER_ONLY);
      List<String> hosts =
          clusterNodes.nodes().stream()
              .filter(entry -> entry.name().equals(site.node()))
              .flatMap(entry -> entry.hosts().stream())
              .toList();
      Duration validFor =
          each.getKey().equals(NewClusterNodes.OPERATOR) ? operatorValidity : LASTING_VALIDITY;
      writeSite(folder, site, authority, issuer.issue(authority, site.identity(), hosts, validFor));
    }
  }

  /**
   * Writes the certificates, the key and the site file of a node or operator into an empty
   * directory.
   */
  static void writeSite(
      Path folder, SiteConfiguration site, Credential authority, Credential credential)
      throws IOException, GeneralSecurityException {
    PemFiles files = new PemFiles(folder);
    files.writeAuthority(authority.certificate());
    files.writeNode(credentialFileName(site), credential);
    DurableFiles.createPrivate(
        folder.resolve("site.yaml"), siteFileComment(site) + SiteFileWriter.write(site));
  }

  private static String credentialFileName(SiteConfiguration site) {
    return site.role() == PeerRole.OPERATOR ? NewClusterNodes.OPERATOR : NODE_FILE_NAME;
  }

  private static String siteFileComment(SiteConfiguration site) {
    return "# The site file of the %s `%s` in the cluster `%s`.%n"
        .formatted(site.role().text(), site.node(), site.cluster());
  }

  /** Returns the site file of the first operator. */
  SiteFile operatorSite() {
    return SiteFile.in(nodeFolder(NewClusterNodes.OPERATOR));
  }

  /** Reads the site file of the first operator, which shows that this is a cluster's directory. */
  public SiteConfiguration readOperatorSite() throws InputException {
    if (!Files.isDirectory(path) || Files.notExists(operatorSite().path())) {
      throw new InputException(
          path.toString(),
          new Prose(Files.isDirectory(path) ? "no `operator/site.yaml`" : "no directory"),
          "the directory that `drover cluster init` created",
          "name it with `--directory`, on the machine that has it");
    }
    return operatorSite().read();
  }

  /** Reads the authority's certificate and key. The directory of a node has no such key. */
  public Credential readAuthority() throws IOException, GeneralSecurityException {
    try {
      return new PemFiles(path).readAuthority();
    } catch (NoSuchFileException missing) {
      throw new FileNotFoundException(
          "%s: file not found%nhint: name the directory that `drover cluster init` created, because only that can issue certificates"
              .formatted(missing.getFile()));
    }
  }

  /** Returns the directory of an operator with a name. */
  public Path operatorFolder(String name) {
    return path.resolve(NewClusterNodes.OPERATOR + "-" + name);
  }

  /**
   * Creates the directory of an operator, with the members that the first operator knows.
   *
   * @return the operator's certificate
   * @throws FileAlreadyExistsException if there is an operator of this name
   * @throws InputException if the site file of the first operator is invalid
   */
  public X509Certificate addOperator(String name, OperatorRole role, int days)
      throws IOException, GeneralSecurityException, InputException {
    Path folder = operatorFolder(name);
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      throw new FileAlreadyExistsException(folder.toString());
    }
    SiteConfiguration site = readOperatorSite();
    Credential authority = readAuthority();
    Credential credential =
        createIssuer()
            .issue(
                authority,
                new PeerIdentity(site.cluster(), role.certificateRole(), name),
                List.of(),
                Duration.ofDays(days));
    Path temporaryFolder = Files.createTempDirectory(path, ".operator", OWNER_ONLY);
    try {
      writeSite(temporaryFolder, NewClusterNodes.operatorSite(name, site), authority, credential);
      SiteFile.in(temporaryFolder).follow(site.nodeList());
      Files.move(temporaryFolder, folder, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      DurableFiles.deleteWithoutSync(temporaryFolder);
    }
    return credential.certificate();
  }

  /** Returns the names in the certificates of all operators, including those of nodes. */
  public List<String> findOperators() throws IOException {
    List<String> names = new ArrayList<>();
    for (String folder : CertificateRenewal.findFolders(this)) {
      if (CertificateRenewal.isOperator(this, folder)) {
        names.add(folder.replaceFirst("^" + NewClusterNodes.OPERATOR + "-", ""));
      } else if (Files.isDirectory(nodeFolder(folder).resolve(NewClusterNodes.OPERATOR))) {
        names.add(NewClusterNodes.OPERATOR + "-" + folder);
      }
    }
    return names;
  }

  static CertificateIssuer createIssuer() {
    return new CertificateIssuer(Clock.systemUTC(), new SecureRandom());
  }
}
