package dev.drover.transport;

import dev.drover.transport.Disconnection.DisconnectReason;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues valid certificates, and others that {@link CertificateIssuer} would not issue. */
public final class TestCertificates {
  static final String CLUSTER = "shop";

  private final CertificateIssuer issuer;
  final Credential authority;

  TestCertificates(Clock clock) throws GeneralSecurityException {
    issuer = new CertificateIssuer(clock, new SecureRandom());
    authority = issuer.createAuthority(CLUSTER, Duration.ofDays(3650));
  }

  Credential issue(PeerIdentity peer) throws GeneralSecurityException {
    return issuer.issue(authority, peer, List.of("127.0.0.1", "localhost"), Duration.ofDays(1));
  }

  static PeerIdentity member(String node) {
    return new PeerIdentity(CLUSTER, PeerRole.MEMBER, node);
  }

  /** Issues a certificate, and writes it to a new folder. */
  SiteConfiguration.TlsFiles write(Path root, PeerIdentity peer)
      throws IOException, GeneralSecurityException {
    Path folder = Files.createTempDirectory(root, peer.name());
    PemFiles files = new PemFiles(folder);
    files.writeAuthority(authority.certificate());
    files.writeNode(peer.name(), issue(peer));
    return new SiteConfiguration.TlsFiles(
        folder.resolve("authority.pem"),
        folder.resolve(peer.name() + ".pem"),
        folder.resolve(peer.name() + ".key"));
  }

  /** Issues a certificate of the authority that contains any URIs. */
  Credential issueWithUris(Instant now, String... uris)
      throws GeneralSecurityException, IOException, OperatorCreationException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(256);
    KeyPair keys = generator.generateKeyPair();
    var builder =
        new JcaX509v3CertificateBuilder(
            new JcaX509CertificateHolder(authority.certificate()).getSubject(),
            BigInteger.TEN,
            Date.from(now.minusSeconds(60)),
            Date.from(now.plusSeconds(3600)),
            new X500Name("CN=forged"),
            keys.getPublic());
    GeneralName[] names =
        Stream.of(uris)
            .map(uri -> new GeneralName(GeneralName.uniformResourceIdentifier, uri))
            .toArray(GeneralName[]::new);
    if (names.length > 0) {
      builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    }
    return new Credential(
        new JcaX509CertificateConverter()
            .getCertificate(
                builder.build(
                    new JcaContentSignerBuilder("SHA256withECDSA").build(authority.key()))),
        keys.getPrivate());
  }

  /** Admits the peers of one cluster that have one of these roles. */
  public static Admission admitting(String cluster, Set<PeerRole> roles) {
    Set<PeerRole> admittedRoles = Set.copyOf(roles);
    return peer -> {
      if (!peer.cluster().equals(cluster)) {
        return DisconnectReason.OTHER_CLUSTER;
      }
      return admittedRoles.contains(peer.role()) ? null : DisconnectReason.NOT_ADMITTED;
    };
  }
}
