package dev.drover.transport.pki;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.tls.TlsCredentials;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * Creates certificate authorities, and issues and renews certificates. All use EC P-256 keys, and
 * ECDSA signatures with SHA-256.
 */
public final class CertificateIssuer {
  /** A certificate with its private key. */
  public record Credential(X509Certificate certificate, PrivateKey key) {
    /** Returns the subject only, so that the key never gets into a log. */
    @Override
    public String toString() {
      return "Credential[" + certificate.getSubjectX500Principal() + "]";
    }
  }

  static final Duration CLOCK_SKEW = TlsCredentials.CLOCK_SKEW;

  private final Clock clock;
  private final SecureRandom random;

  /**
   * Creates an issuer.
   *
   * @param random source of keys and serial numbers
   */
  public CertificateIssuer(Clock clock, SecureRandom random) {
    this.clock = clock;
    this.random = random;
  }

  /**
   * Creates the self-signed authority of a cluster.
   *
   * @param validFor more than zero
   * @throws IllegalArgumentException if the name or the time is invalid
   * @throws GeneralSecurityException if this JDK does not support EC P-256
   */
  public Credential createAuthority(String cluster, Duration validFor)
      throws GeneralSecurityException {
    PeerIdentity.checkName("cluster", cluster);
    KeyPair keyPair = createKeyPair();
    X500Name name = new X500Name("CN=drover-authority,O=" + cluster);
    JcaX509v3CertificateBuilder certificate =
        new JcaX509v3CertificateBuilder(
            name, createSerialNumber(), notBefore(), notAfter(validFor), name, keyPair.getPublic());
    CertificateExtensions.addForAuthority(
        certificate, keyPair.getPublic(), toUriName(PeerIdentity.URI_PREFIX + cluster));
    return sign(certificate, keyPair, keyPair.getPrivate());
  }

  /**
   * Issues the certificate of one node or operator.
   *
   * @param authority authority of the peer's cluster
   * @param addresses DNS names and IP addresses at which the peer listens; may be empty
   * @param validFor more than zero; may outlast the authority, whose expiry has no effect
   * @throws IllegalArgumentException if the authority belongs to another cluster
   * @throws GeneralSecurityException if this JDK does not support EC P-256
   */
  public Credential issue(
      Credential authority, PeerIdentity peer, List<String> addresses, Duration validFor)
      throws GeneralSecurityException {
    return issue(authority, peer, addresses, notBefore(), validFor);
  }

  private Credential issue(
      Credential authority,
      PeerIdentity peer,
      List<String> addresses,
      Date notBefore,
      Duration validFor)
      throws GeneralSecurityException {
    if (!CertificateExtensions.uris(authority.certificate())
        .contains(PeerIdentity.URI_PREFIX + peer.cluster())) {
      throw new IllegalArgumentException(
          "`" + peer.uri() + "`: expected the authority of this cluster, found " + authority);
    }
    Date notAfter = notAfter(validFor);
    List<GeneralName> names = new ArrayList<>();
    names.add(toUriName(peer.uri()));
    addresses.stream().map(CertificateExtensions::toGeneralName).forEach(names::add);
    KeyPair keyPair = createKeyPair();
    JcaX509v3CertificateBuilder certificate =
        new JcaX509v3CertificateBuilder(
            new JcaX509CertificateHolder(authority.certificate()).getSubject(),
            createSerialNumber(),
            notBefore,
            notAfter,
            new X500Name(
                "CN=" + peer.name() + ",OU=" + peer.role().text() + ",O=" + peer.cluster()),
            keyPair.getPublic());
    CertificateExtensions.addForNode(
        certificate, keyPair.getPublic(), authority.certificate(), names);
    return sign(certificate, keyPair, authority.key());
  }

  /**
   * Issues a new certificate with a new key for the holder of an old certificate. An operator's
   * certificate keeps its {@link #creationTime}, so that a removed operator stays removed.
   *
   * @param oldCertificate must come from this authority; may have expired
   * @param addresses replace those of the old certificate; empty to keep them
   * @throws IllegalArgumentException if the old certificate has no identity, or if {@link #issue}
   *     throws it
   * @throws GeneralSecurityException if another authority issued the old certificate
   */
  public Credential renew(
      Credential authority,
      X509Certificate oldCertificate,
      List<String> addresses,
      Duration validFor)
      throws GeneralSecurityException {
    oldCertificate.verify(authority.certificate().getPublicKey());
    PeerIdentity peer;
    try {
      peer = PeerIdentity.of(oldCertificate);
    } catch (CertificateParsingException e) {
      throw new IllegalArgumentException(
          "`%s`: %s".formatted(oldCertificate.getSubjectX500Principal(), e.getMessage()), e);
    }
    return issue(
        authority,
        peer,
        addresses.isEmpty() ? CertificateExtensions.addresses(oldCertificate) : addresses,
        peer.role().isOperator() ? oldCertificate.getNotBefore() : notBefore(),
        validFor);
  }

  /** Returns when a certificate was created, in whole seconds. */
  public static Instant creationTime(X509Certificate certificate) {
    return TlsCredentials.creationTime(certificate);
  }

  /** Returns the DNS names and IP addresses in a certificate, in their order. */
  public static List<String> addressesOf(X509Certificate certificate)
      throws CertificateParsingException {
    return CertificateExtensions.addresses(certificate);
  }

  private Credential sign(
      X509v3CertificateBuilder certificate, KeyPair keyPair, PrivateKey signingKey)
      throws GeneralSecurityException {
    try {
      var signer = new JcaContentSignerBuilder("SHA256withECDSA").setSecureRandom(random);
      var signed = certificate.build(signer.build(signingKey));
      return new Credential(
          new JcaX509CertificateConverter().getCertificate(signed), keyPair.getPrivate());
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }

  private KeyPair createKeyPair() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"), random);
    return generator.generateKeyPair();
  }

  /** Creates a random positive number of 16 bytes. RFC 5280 allows up to 20. */
  private BigInteger createSerialNumber() {
    return new BigInteger(127, random).setBit(127);
  }

  private Date notBefore() {
    return Date.from(now().minus(CLOCK_SKEW));
  }

  private Date notAfter(Duration validFor) {
    if (validFor.isZero() || validFor.isNegative()) {
      throw new IllegalArgumentException("`" + validFor + "`: expected a positive time");
    }
    return Date.from(now().plus(validFor));
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.SECONDS);
  }

  private static GeneralName toUriName(String uri) {
    return new GeneralName(GeneralName.uniformResourceIdentifier, uri);
  }
}
