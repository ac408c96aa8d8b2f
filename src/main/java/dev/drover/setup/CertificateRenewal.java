package dev.drover.setup;

import dev.drover.format.DurableFiles;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Renews certificates and keys in the directory of a cluster. The previous files are kept until the
 * next renewal.
 */
public final class CertificateRenewal {
  private static final String OLD_SUFFIX = ".old";

  private final ClusterFolder clusterFolder;
  private final Duration operatorValidity;

  /**
   * Creates a renewal.
   *
   * @param operatorValidity how long the certificates of operators are valid, except those of nodes
   */
  public CertificateRenewal(ClusterFolder clusterFolder, Duration operatorValidity) {
    this.clusterFolder = clusterFolder;
    this.operatorValidity = operatorValidity;
  }

  /**
   * A node or operator with a new certificate.
   *
   * @param name the name of its directory
   * @param hosts its host names and addresses; empty for operators
   */
  public record RenewedFolder(String name, X509Certificate certificate, List<String> hosts) {}

  /** The files of one certificate, and what will replace them. */
  private record Replacement(Path folder, String fileName, Credential credential) {}

  /** Returns the directories with certificates: first those of nodes, then those of operators. */
  public static List<String> findFolders(ClusterFolder clusterFolder) throws IOException {
    if (!Files.isDirectory(clusterFolder.path())) {
      return List.of();
    }
    try (Stream<Path> paths = Files.list(clusterFolder.path())) {
      return paths
          .map(path -> path.getFileName().toString())
          .filter(name -> isOperator(clusterFolder, name) || hasFiles(clusterFolder, name))
          .sorted(
              Comparator.comparing((String name) -> isOperator(clusterFolder, name))
                  .thenComparing(Comparator.naturalOrder()))
          .toList();
    }
  }

  public static boolean isOperator(ClusterFolder clusterFolder, String name) {
    return Files.exists(clusterFolder.nodeFolder(name).resolve(NewClusterNodes.OPERATOR + ".pem"));
  }

  private static boolean hasFiles(ClusterFolder clusterFolder, String name) {
    return Files.exists(
        clusterFolder.nodeFolder(name).resolve(ClusterFolder.NODE_FILE_NAME + ".pem"));
  }

  /**
   * Renews the certificates in some directories, those of operators in the directories of nodes
   * included. All are issued before the first file changes.
   *
   * @param hosts the new host names and addresses of the nodes; empty to keep the previous ones
   * @throws IOException if a file is missing or cannot be written
   * @throws GeneralSecurityException if a file is invalid, or another authority issued a
   *     certificate
   */
  public List<RenewedFolder> renew(List<String> names, List<String> hosts)
      throws IOException, GeneralSecurityException {
    Credential authority = new PemFiles(clusterFolder.path()).readAuthority();
    List<Replacement> replacements = new ArrayList<>();
    List<RenewedFolder> renewed = new ArrayList<>();
    for (String name : names) {
      Path folder = clusterFolder.nodeFolder(name);
      boolean isOperator = isOperator(clusterFolder, name);
      Replacement own =
          issue(
              authority,
              folder,
              isOperator ? NewClusterNodes.OPERATOR : ClusterFolder.NODE_FILE_NAME,
              hosts,
              isOperator ? operatorValidity : ClusterFolder.LASTING_VALIDITY);
      if (!isOperator) {
        requireHolder(own, name);
      }
      replacements.add(own);
      X509Certificate certificate = own.credential().certificate();
      renewed.add(new RenewedFolder(name, certificate, CertificateIssuer.addressesOf(certificate)));
      Path nodeOperator = folder.resolve(PeerRole.OPERATOR.text());
      if (!isOperator && Files.isDirectory(nodeOperator)) {
        Replacement operator =
            issue(
                authority,
                nodeOperator,
                NewClusterNodes.OPERATOR,
                List.of(),
                ClusterFolder.LASTING_VALIDITY);
        requireHolder(operator, NodeList.NODE_OPERATOR_PREFIX + name);
        replacements.add(operator);
      }
    }
    for (Replacement replacement : replacements) {
      replaceFiles(replacement);
    }
    return renewed;
  }

  /** Rejects a copy of another node's directory. */
  private static void requireHolder(Replacement replacement, String name)
      throws GeneralSecurityException {
    String holder = PeerIdentity.of(replacement.credential().certificate()).name();
    if (!holder.equals(name)) {
      throw new IllegalArgumentException(
          "found a certificate of `%s` in %s, expected one of `%s`%nhint: delete that directory; `drover cluster node add` creates the directory of a new node"
              .formatted(holder, replacement.folder(), name));
    }
  }

  private static Replacement issue(
      Credential authority, Path folder, String fileName, List<String> hosts, Duration validFor)
      throws IOException, GeneralSecurityException {
    X509Certificate old = new PemFiles(folder).readCertificate(fileName);
    return new Replacement(
        folder, fileName, ClusterFolder.createIssuer().renew(authority, old, hosts, validFor));
  }

  private static void replaceFiles(Replacement replacement)
      throws IOException, GeneralSecurityException {
    Path folder = replacement.folder();
    String name = replacement.fileName();
    Path temporaryFolder = Files.createTempDirectory(folder, ".renew", ClusterFolder.OWNER_ONLY);
    try {
      new PemFiles(temporaryFolder).writeNode(name, replacement.credential());
      for (String file : List.of(name + ".key", name + ".pem")) {
        Files.copy(
            folder.resolve(file),
            folder.resolve(file + OLD_SUFFIX),
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.COPY_ATTRIBUTES);
      }
      for (String file : List.of(name + ".key", name + ".pem")) {
        Files.move(
            temporaryFolder.resolve(file), folder.resolve(file), StandardCopyOption.ATOMIC_MOVE);
      }
    } finally {
      DurableFiles.deleteWithoutSync(temporaryFolder);
    }
  }
}
