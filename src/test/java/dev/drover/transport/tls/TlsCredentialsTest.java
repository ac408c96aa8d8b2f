package dev.drover.transport.tls;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.pki.PemFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsCredentialsTest {
  private static final String[] EC = {"EC"};

  @TempDir private Path folder;
  private final CertificateIssuer issuer =
      new CertificateIssuer(Clock.systemUTC(), new SecureRandom());
  private final Instant now = Instant.now();
  private Credential authority;
  private SiteConfiguration.TlsFiles files;
  private TlsCredentials credentials;
  private X509Certificate firstCertificate;

  @BeforeEach
  void readCredentials() throws Exception {
    authority = issuer.createAuthority("shop", Duration.ofDays(2));
    files = issueFiles(authority, "alice");
    credentials = TlsCredentials.read(files);
    firstCertificate = credentials.certificate();
  }

  private SiteConfiguration.TlsFiles issueFiles(Credential issuingAuthority, String node)
      throws Exception {
    Path newFolder = Files.createTempDirectory(folder, node);
    PemFiles pem = new PemFiles(newFolder);
    pem.writeAuthority(issuingAuthority.certificate());
    PeerIdentity peer = new PeerIdentity("shop", PeerRole.MEMBER, node);
    pem.writeNode(
        "node", issuer.issue(issuingAuthority, peer, List.of("127.0.0.1"), Duration.ofDays(1)));
    return new SiteConfiguration.TlsFiles(
        newFolder.resolve("authority.pem"),
        newFolder.resolve("node.pem"),
        newFolder.resolve("node.key"));
  }

  private static void replaceFiles(Path from, Path to) throws IOException {
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
  }

  private void replaceFiles(SiteConfiguration.TlsFiles other) throws IOException {
    replaceFiles(other.certificate(), files.certificate());
    replaceFiles(other.key(), files.key());
  }

  private void assertRejected(String reason) {
    Object version = credentials.version();
    IOException failure = assertThrows(IOException.class, () -> credentials.reloadIfChanged(now));
    assertTrue(failure.getMessage().contains(reason), failure.getMessage());
    assertEquals(firstCertificate, credentials.certificate());
    assertSame(version, credentials.version());
  }

  @Test
  void verifiesAHostNameWithAnUnderscore() throws Exception {
    checkServer(authority, "bob_hb");
    checkServer(authority, "BOB_hb:7801");
    assertThrows(CertificateException.class, () -> checkServer(authority, "carol_hb"));
    Credential foreign = issuer.createAuthority("shop", Duration.ofDays(2));
    assertThrows(CertificateException.class, () -> checkServer(foreign, "bob_hb"));
  }

  private void checkServer(Credential issuingAuthority, String host) throws Exception {
    PeerIdentity bob = new PeerIdentity("shop", PeerRole.MEMBER, "bob");
    Credential server = issuer.issue(issuingAuthority, bob, List.of("bob_hb"), Duration.ofDays(1));
    credentials
        .trustManager()
        .checkServerTrusted(
            new X509Certificate[] {server.certificate()},
            "UNKNOWN",
            SSLContext.getDefault().createSSLEngine(host, 7800));
  }

  private static X509Certificate[] issueExpired(
      Credential issuingAuthority, PeerRole role, String name) throws Exception {
    Clock past = Clock.offset(Clock.systemUTC(), Duration.ofDays(-10));
    PeerIdentity peer = new PeerIdentity("shop", role, name);
    return new X509Certificate[] {
      new CertificateIssuer(past, new SecureRandom())
          .issue(issuingAuthority, peer, List.of("bob_hb"), Duration.ofDays(1))
          .certificate()
    };
  }

  @Test
  void waivesOnlyTheExpiryOfANode() throws Exception {
    Address address = new Address("bob_hb", 7800);
    NodeList listed =
        new NodeList(
            1,
            List.of(new SiteConfiguration.Member("bob", List.of(address), address, false)),
            List.of(),
            Map.of(),
            null);
    X509ExtendedTrustManager trust = credentials.trustManager();
    X509Certificate[] node = issueExpired(authority, PeerRole.MEMBER, "bob");
    X509Certificate[] operator = issueExpired(authority, PeerRole.OPERATOR, "operator-bob");
    credentials.follow(() -> listed);
    trust.checkClientTrusted(node, "EC");
    trust.checkClientTrusted(operator, "EC");

    Credential foreign = issuer.createAuthority("shop", Duration.ofDays(2));
    for (X509Certificate[] chain :
        List.of(
            issueExpired(foreign, PeerRole.MEMBER, "bob"),
            issueExpired(authority, PeerRole.OPERATOR, "bob"),
            issueExpired(authority, PeerRole.READER, "operator-bob"))) {
      assertThrows(CertificateException.class, () -> trust.checkClientTrusted(chain, "EC"));
    }
    SSLEngine otherHost = SSLContext.getDefault().createSSLEngine("carol_hb", 7800);
    assertThrows(
        CertificateException.class, () -> trust.checkServerTrusted(node, "UNKNOWN", otherHost));

    NodeList removed = listed.without("bob");
    NodeList replaced =
        removed.with(new NodeList.NewNode("bob", listed.members().get(0), now.toEpochMilli()));
    for (NodeList list : List.of(removed, replaced)) {
      credentials.follow(() -> list);
      assertThrows(CertificateException.class, () -> trust.checkClientTrusted(node, "EC"));
      assertThrows(CertificateException.class, () -> trust.checkServerTrusted(node, "UNKNOWN"));
      assertThrows(CertificateException.class, () -> trust.checkClientTrusted(operator, "EC"));
    }
  }

  @Test
  void ignoresRewrittenSameFiles() throws Exception {
    Object version = credentials.version();
    Files.write(files.certificate(), Files.readAllBytes(files.certificate()));
    assertFalse(credentials.reloadIfChanged(now));
    assertSame(version, credentials.version());
  }

  @Test
  void usesRenewedCertificate() throws Exception {
    Object version = credentials.version();
    replaceFiles(issueFiles(authority, "alice"));
    assertTrue(credentials.reloadIfChanged(now));
    assertNotEquals(
        firstCertificate.getSerialNumber(), credentials.certificate().getSerialNumber());
    assertNotSame(version, credentials.version());
    String alias = credentials.keyManager().chooseEngineClientAlias(EC, null, null);
    assertArrayEquals(
        new X509Certificate[] {credentials.certificate()},
        credentials.keyManager().getCertificateChain(alias));
  }

  @Test
  void handshakeInProgressKeepsMatchingKeyAndCertificate() throws Exception {
    String alias = credentials.keyManager().chooseEngineServerAlias("EC", null, null);
    replaceFiles(issueFiles(authority, "alice"));
    credentials.reloadIfChanged(now);
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(credentials.keyManager().getPrivateKey(alias));
    byte[] signed = signature.sign();
    replaceFiles(issueFiles(authority, "alice"));
    credentials.reloadIfChanged(now);
    signature.initVerify(credentials.keyManager().getCertificateChain(alias)[0]);
    assertTrue(signature.verify(signed));
  }

  @Test
  void waitsForCertificateOfNewKey() throws Exception {
    SiteConfiguration.TlsFiles renewed = issueFiles(authority, "alice");
    replaceFiles(renewed.key(), files.key());
    assertRejected("does not match the certificate");
    assertFalse(credentials.reloadIfChanged(now), "the same problem is reported once");
    replaceFiles(renewed.certificate(), files.certificate());
    assertTrue(credentials.reloadIfChanged(now));
  }

  @Test
  void rejectsIncompleteFile() throws Exception {
    String whole = Files.readString(files.certificate());
    Files.writeString(files.certificate(), whole.substring(0, whole.length() / 2));
    assertRejected("expected certificates");
    Files.writeString(files.certificate(), whole);
    assertFalse(credentials.reloadIfChanged(now), "the file is complete again");
  }

  @Test
  void rejectsCertificateOfOtherNode() throws Exception {
    replaceFiles(issueFiles(authority, "bob"));
    assertRejected("expected one of `drover://shop/member/alice`");
  }

  @Test
  void rejectsCertificateOfUnknownAuthority() throws Exception {
    SiteConfiguration.TlsFiles other =
        issueFiles(issuer.createAuthority("shop", Duration.ofDays(2)), "alice");
    replaceFiles(other);
    assertRejected("is not valid for the authority");
    replaceFiles(other.authority(), files.authority());
    assertTrue(credentials.reloadIfChanged(now), "accepted together with its authority");
  }

  @Test
  void usesRenewedCertificateAfterItsExpiry() throws Exception {
    replaceFiles(issueFiles(authority, "alice"));
    assertTrue(credentials.reloadIfChanged(now.plus(Duration.ofDays(3))));
  }

  @Test
  void usesRenewedCertificateOnceItIsValid() throws Exception {
    replaceFiles(issueFiles(authority, "alice"));
    Instant early = now.minus(Duration.ofHours(1));
    IOException failure = assertThrows(IOException.class, () -> credentials.reloadIfChanged(early));
    assertTrue(failure.getMessage().contains("the clock of this machine"), failure.getMessage());
    assertFalse(credentials.reloadIfChanged(early), "the same problem is reported once");
    assertEquals(firstCertificate, credentials.certificate());

    assertTrue(credentials.reloadIfChanged(now));
    assertNotEquals(firstCertificate, credentials.certificate());
    assertFalse(credentials.reloadIfChanged(now));
  }

  @Test
  void forgetsWaitingCertificateWhoseFilesWereReplaced() throws Exception {
    replaceFiles(issueFiles(authority, "alice"));
    assertThrows(IOException.class, () -> credentials.reloadIfChanged(now.minusSeconds(3600)));
    replaceFiles(issueFiles(authority, "bob"));
    assertRejected("expected one of");
    assertFalse(credentials.reloadIfChanged(now));
  }

  @Test
  void keepsCertificateIfFileIsMissing() throws Exception {
    Files.delete(files.key());
    assertThrows(IOException.class, () -> credentials.reloadIfChanged(now));
    assertEquals(firstCertificate, credentials.certificate());
  }
}
