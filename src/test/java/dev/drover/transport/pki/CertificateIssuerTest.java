package dev.drover.transport.pki;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.OperatorRevocation;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

class CertificateIssuerTest {
  private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
  private static final PeerIdentity ALICE = new PeerIdentity("shop", PeerRole.MEMBER, "alice");

  private final CertificateIssuer issuer =
      new CertificateIssuer(Clock.fixed(NOW, ZoneOffset.UTC), new SecureRandom());

  @Test
  void authorityMaySignOnlyNodeCertificates() throws GeneralSecurityException {
    X509Certificate certificate =
        issuer.createAuthority("shop", Duration.ofDays(3650)).certificate();
    certificate.verify(certificate.getPublicKey());
    assertEquals(0, certificate.getBasicConstraints());
    assertTrue(certificate.getKeyUsage()[5]);
    assertEquals(
        256, ((ECPublicKey) certificate.getPublicKey()).getParams().getOrder().bitLength());
  }

  @Test
  void nodeCertificateNamesIdentityAndAddresses() throws GeneralSecurityException {
    Credential authority = issuer.createAuthority("shop", Duration.ofDays(3650));
    X509Certificate certificate =
        issuer
            .issue(
                authority, ALICE, List.of("10.0.0.1", "fd00::1", "a.example"), Duration.ofDays(9))
            .certificate();
    certificate.verify(authority.certificate().getPublicKey());
    assertEquals(-1, certificate.getBasicConstraints());
    assertEquals(
        List.of(
            List.of(6, "drover://shop/member/alice"),
            List.of(7, "10.0.0.1"),
            List.of(7, "fd00:0:0:0:0:0:0:1"),
            List.of(2, "a.example")),
        List.copyOf(certificate.getSubjectAlternativeNames()));
    assertEquals(NOW.minus(CertificateIssuer.CLOCK_SKEW), certificate.getNotBefore().toInstant());
    assertEquals(NOW.plus(Duration.ofDays(9)), certificate.getNotAfter().toInstant());
  }

  @Test
  void serialNumbersDiffer() throws GeneralSecurityException {
    Credential authority = issuer.createAuthority("shop", Duration.ofDays(10));
    assertNotEquals(
        issuer.issue(authority, ALICE, List.of(), Duration.ofDays(1)).certificate(),
        issuer.issue(authority, ALICE, List.of(), Duration.ofDays(1)).certificate());
  }

  @Test
  void renewedCertificateKeepsNamesAndChangesKey() throws GeneralSecurityException {
    Credential authority = issuer.createAuthority("shop", Duration.ofDays(10));
    List<String> addresses = List.of("10.0.0.1", "a.example");
    Credential old = issuer.issue(authority, ALICE, addresses, Duration.ofDays(1));
    Credential certificate =
        issuer.renew(authority, old.certificate(), List.of(), Duration.ofDays(2));
    assertNotEquals(old.key(), certificate.key());
    assertEquals(
        List.copyOf(old.certificate().getSubjectAlternativeNames()),
        List.copyOf(certificate.certificate().getSubjectAlternativeNames()));
    assertEquals(NOW.plus(Duration.ofDays(2)), certificate.certificate().getNotAfter().toInstant());
    X509Certificate moved =
        issuer
            .renew(authority, certificate.certificate(), List.of("::1"), Duration.ofDays(2))
            .certificate();
    assertEquals(
        List.of(List.of(6, ALICE.uri()), List.of(7, "0:0:0:0:0:0:0:1")),
        List.copyOf(moved.getSubjectAlternativeNames()));
  }

  @Test
  void renewsOnlyOwnCertificates() throws GeneralSecurityException {
    Credential authority = issuer.createAuthority("shop", Duration.ofDays(10));
    Credential other = issuer.createAuthority("shop", Duration.ofDays(10));
    X509Certificate old =
        issuer.issue(authority, ALICE, List.of(), Duration.ofDays(1)).certificate();
    assertThrows(
        SignatureException.class, () -> issuer.renew(other, old, List.of(), Duration.ofDays(1)));
    assertRejected(
        () -> issuer.renew(authority, authority.certificate(), List.of(), Duration.ofDays(1)));
  }

  @Test
  void otherAuthorityDoesNotVerifyCertificate() throws GeneralSecurityException {
    Credential authority = issuer.createAuthority("shop", Duration.ofDays(10));
    Credential other = issuer.createAuthority("shop", Duration.ofDays(10));
    X509Certificate certificate =
        issuer.issue(authority, ALICE, List.of(), Duration.ofDays(1)).certificate();
    assertThrows(
        SignatureException.class, () -> certificate.verify(other.certificate().getPublicKey()));
  }

  @Test
  void rejectsInvalidArguments() throws GeneralSecurityException {
    Credential shop = issuer.createAuthority("shop", Duration.ofDays(10));
    Credential bank = issuer.createAuthority("bank", Duration.ofDays(10));
    assertRejected(() -> issuer.issue(bank, ALICE, List.of(), Duration.ofDays(1)));
    assertRejected(() -> issuer.issue(shop, ALICE, List.of(), Duration.ZERO));
    assertRejected(() -> issuer.issue(shop, ALICE, List.of("a b"), Duration.ofDays(1)));
    assertRejected(() -> issuer.createAuthority("a/b", Duration.ofDays(1)));
  }

  private static void assertRejected(Executable certificate) {
    assertThrows(IllegalArgumentException.class, certificate);
  }

  @Test
  void onlyNewCertificateReadmitsRemovedOperator() throws GeneralSecurityException {
    Credential authority = issuer.createAuthority("shop", Duration.ofDays(3650));
    PeerIdentity ann = new PeerIdentity("shop", PeerRole.READER, "ann");
    Duration validFor = Duration.ofDays(9);
    X509Certificate old = issuer.issue(authority, ann, List.of(), validFor).certificate();
    List<ConfigurationOverride> removal =
        Overrides.change(List.of(), List.of(OperatorRevocation.of("ann")), NOW.toEpochMilli() + 1);
    Instant later = NOW.plus(Duration.ofDays(1));
    CertificateIssuer laterIssuer =
        new CertificateIssuer(Clock.fixed(later, ZoneOffset.UTC), new SecureRandom());

    X509Certificate renewed = laterIssuer.renew(authority, old, List.of(), validFor).certificate();
    X509Certificate added = laterIssuer.issue(authority, ann, List.of(), validFor).certificate();

    assertEquals(later.plus(validFor), renewed.getNotAfter().toInstant());
    assertTrue(
        OperatorRevocation.isRevoked(removal, "ann", CertificateIssuer.creationTime(renewed)));
    assertFalse(
        OperatorRevocation.isRevoked(removal, "ann", CertificateIssuer.creationTime(added)));
  }
}
