package dev.drover.setup;

import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes the directory of a cluster follow its nodes. Each step can be repeated after an
 * interruption.
 */
public final class NodeFolders {
  /** Keeps the last directory of each removed node. No node can have this name. */
  static final String REMOVED = ".removed";

  private final ClusterFolder cluster;

  public NodeFolders(ClusterFolder cluster) {
    this.cluster = cluster;
  }

  /** Moves the directories of removed nodes away, and gives all others the list. */
  public void follow(NodeList nodes) throws IOException, GeneralSecurityException {
    for (String name : CertificateRenewal.findFolders(cluster)) {
      if (!CertificateRenewal.isOperator(cluster, name)
          && nodes.certifiedSince().containsKey(name)
          && !hasValidCertificate(name, nodes)) {
        Path removed =
            Files.createDirectories(cluster.path().resolve(REMOVED), ClusterFolder.OWNER_ONLY)
                .resolve(name);
        DurableFiles.delete(removed);
        Files.move(cluster.nodeFolder(name), removed);
      } else {
        SiteFile.in(cluster.nodeFolder(name)).follow(nodes);
      }
    }
  }

  private boolean hasValidCertificate(String name, NodeList nodes)
      throws IOException, GeneralSecurityException {
    X509Certificate certificate =
        new PemFiles(cluster.nodeFolder(name)).readCertificate(ClusterFolder.NODE_FILE_NAME);
    PeerIdentity holder = PeerIdentity.of(certificate);
    return holder.name().equals(name)
        && !nodes.revokes(holder, CertificateIssuer.creationTime(certificate));
  }

  /**
   * Returns a creation time for a node's certificate that is later than those of all earlier nodes
   * with its name.
   */
  public Instant nextCertificateTime(String name, NodeList nodes)
      throws IOException, GeneralSecurityException {
    Instant latest = Instant.ofEpochMilli(nodes.certifiedSince().getOrDefault(name, 0L));
    for (Path folder :
        List.of(cluster.nodeFolder(name), cluster.path().resolve(REMOVED).resolve(name))) {
      if (Files.exists(folder.resolve(ClusterFolder.NODE_FILE_NAME + ".pem"))) {
        latest =
            later(
                latest,
                CertificateIssuer.creationTime(
                    new PemFiles(folder).readCertificate(ClusterFolder.NODE_FILE_NAME)));
      }
    }
    return later(Instant.now(), latest.plusSeconds(1)).truncatedTo(ChronoUnit.SECONDS);
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  /**
   * Reads the site file from which a new node takes its settings: that of the node that it
   * replaces, or else that of a node with its role. Relative paths stay relative.
   */
  public SiteConfiguration readTemplate(@Nullable String replaced, PeerRole role, NodeList nodes)
      throws IOException, InputException {
    List<Path> folders = new ArrayList<>();
    if (replaced != null) {
      folders.addAll(
          List.of(cluster.nodeFolder(replaced), cluster.path().resolve(REMOVED).resolve(replaced)));
    }
    Stream.concat(
            nodes.names().stream().filter(name -> nodes.roleOf(name) == role),
            nodes.names().stream())
        .map(cluster::nodeFolder)
        .forEach(folders::add);
    Path file =
        folders.stream()
            .map(SiteFile::in)
            .filter(site -> Files.exists(site.path()))
            .findFirst()
            .orElse(cluster.operatorSite())
            .path();
    return SiteFileReader.read(Files.readString(file), file.toString(), Path.of(""));
  }

  /** Creates the directory of a node that is being added, unless it exists. */
  public void create(NewClusterNodes.NewNode node, NodeList nodes, SiteConfiguration template)
      throws IOException, GeneralSecurityException {
    if (Files.exists(cluster.nodeFolder(node.name()))) {
      return;
    }
    Credential authority = cluster.readAuthority();
    Instant time =
        later(
            Instant.now(),
            Instant.ofEpochMilli(nodes.certifiedSince().getOrDefault(node.name(), 0L)));
    CertificateIssuer issuer =
        new CertificateIssuer(Clock.fixed(time, ZoneOffset.UTC), new SecureRandom());
    SiteConfiguration site = createSite(node, nodes, template);
    Path work = Files.createTempDirectory(cluster.path(), ".node", ClusterFolder.OWNER_ONLY);
    try {
      Path folder = Files.createDirectory(work.resolve(node.name()), ClusterFolder.OWNER_ONLY);
      ClusterFolder.writeSite(
          folder,
          site,
          authority,
          issuer.issue(authority, site.identity(), node.hosts(), ClusterFolder.LASTING_VALIDITY));
      if (node.role() != PeerRole.WORKER) {
        SiteConfiguration operator =
            NewClusterNodes.operatorSite(NodeList.NODE_OPERATOR_PREFIX + node.name(), site);
        ClusterFolder.writeSite(
            Files.createDirectory(
                folder.resolve(NewClusterNodes.OPERATOR), ClusterFolder.OWNER_ONLY),
            operator,
            authority,
            issuer.issue(
                authority, operator.identity(), List.of(), ClusterFolder.LASTING_VALIDITY));
      }
      SiteFile.in(folder).follow(nodes);
      DurableFiles.replace(folder, cluster.nodeFolder(node.name()));
    } finally {
      DurableFiles.deleteWithoutSync(work);
    }
  }

  private static SiteConfiguration createSite(
      NewClusterNodes.NewNode node, NodeList nodes, SiteConfiguration template) {
    return new SiteConfiguration(
        template.cluster(),
        node.name(),
        node.role(),
        template.dataFolder(),
        nodes.members(),
        NewClusterNodes.tlsFiles(ClusterFolder.NODE_FILE_NAME),
        template.heartbeat(),
        template.electionTimeout(),
        template.timeouts(),
        template.resourceAgents(),
        node.role() == PeerRole.MEMBER ? template.networkCheckAddresses() : List.of(),
        node.role() == PeerRole.WITNESS ? null : template.watchdogDevice(),
        node.role() == PeerRole.WORKER ? List.of() : nodes.workerNodes(),
        template.metricsAddress(),
        template.recordingLimits(),
        null);
  }
}
