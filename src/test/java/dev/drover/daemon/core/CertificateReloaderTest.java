package dev.drover.daemon.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.TestCluster;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renews the certificate of one of two running members. */
@Tag(TestLevel.REAL)
class CertificateReloaderTest {
  @TempDir Path folder;

  @Test
  void newConnectionsUseNewCertificate() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a", "b").withSlowFailureDetection()) {
      cluster.start("a", "b").applyConfiguration("cluster: ring\nnodes: [a, b]\n");
      SiteConfiguration.Member a = cluster.member("a");
      X509Certificate before = presentedCertificate(cluster, a.addresses().get(0));
      assertEquals(before, presentedCertificate(cluster, a.replicationAddress()));

      cluster.renewCertificate("a");
      cluster.waitUntil(
          "a logs it", () -> cluster.log().contains("loaded the renewed certificate"));
      X509Certificate after = presentedCertificate(cluster, a.addresses().get(0));
      assertNotEquals(before.getSerialNumber(), after.getSerialNumber());
      assertEquals(after, presentedCertificate(cluster, a.replicationAddress()));
      assertFalse(cluster.log().contains("is unreachable"), cluster.log());
      assertEquals(0, cluster.sendCommand("config-show", Map.of()).exitCode());
    }
  }

  @Test
  void invalidCertificateIsLoggedAndIgnored() throws Exception {
    try (TestCluster cluster = new TestCluster(folder, "a")) {
      cluster.start("a").applyConfiguration("cluster: ring\nnodes: [a]\n");
      Files.writeString(folder.resolve("a.pem"), "half of a");
      cluster.waitUntil(
          "a logs it", () -> cluster.log().contains("ignoring the changed certificate files: `"));
      assertTrue(cluster.log().contains("a.pem`: expected"), cluster.log());
      assertEquals(0, cluster.sendCommand("config-show", Map.of()).exitCode());
    }
  }

  /** Returns the certificate that a member presents to another one. */
  private static X509Certificate presentedCertificate(TestCluster cluster, Address at)
      throws IOException, GeneralSecurityException {
    TlsCredentials keys = TlsCredentials.read(cluster.tls("b"));
    SSLContext tls = SSLContext.getInstance("TLSv1.3");
    tls.init(new KeyManager[] {keys.keyManager()}, new TrustManager[] {keys.trustManager()}, null);
    try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(at.host(), at.port())) {
      socket.startHandshake();
      return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }
  }
}
