package dev.drover.transport.tls;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.LoadedCredentials.TlsFileContents;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyStoreBuilderParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A node's certificate, key and trusted authority, which can be reloaded while in use. New TLS
 * handshakes use the newest ones, and existing connections continue. Safe for several threads.
 */
public final class TlsCredentials {
  /**
   * Cipher suites of TLS 1.3, the preferred one first. A daemon's JVM uses only the fast compiler,
   * with which AES takes four times as long as ChaCha20.
   */
  public static final List<String> CIPHERS =
      List.of("TLS_CHACHA20_POLY1305_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_AES_128_GCM_SHA256");

  /** Certificates are valid from this long before their creation, because a clock may be behind. */
  public static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  /** The type of an alternative name that is a host name (RFC 5280). */
  private static final Integer DNS_NAME = 2;

  private final SiteConfiguration.TlsFiles files;
  private final X509ExtendedKeyManager keyManager;
  private final ReloadableTrustManager trustManager;
  private TlsFileContents lastReadContents;
  private volatile LoadedCredentials current;

  private TlsCredentials(SiteConfiguration.TlsFiles files, TlsFileContents contents)
      throws IOException {
    this.files = files;
    this.lastReadContents = contents;
    this.current = LoadedCredentials.parse(files, contents);
    this.keyManager = createKeyManager(new CurrentKeyStore());
    this.trustManager = new ReloadableTrustManager(current.trustManager());
  }

  /**
   * Reads the files.
   *
   * @throws IOException if a file is missing, too long or invalid, or if the key belongs to another
   *     certificate; the message is for people
   */
  public static TlsCredentials read(SiteConfiguration.TlsFiles files) throws IOException {
    return new TlsCredentials(files, TlsFileContents.read(files));
  }

  /** Creates the JDK's key manager that asks for the key store at each handshake. */
  private static X509ExtendedKeyManager createKeyManager(KeyStore.Builder keyStore)
      throws IOException {
    try {
      KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
      factory.init(new KeyStoreBuilderParameters(keyStore));
      return (X509ExtendedKeyManager) factory.getKeyManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new IOException("this JDK has no key manager `PKIX`", e);
    }
  }

  /**
   * Reloads the files if they have changed. New ones are used only if they are complete, belong to
   * the same node, come from the authority, and are valid now.
   *
   * @return whether new credentials are used from now on
   * @throws IOException if the files have changed since the last call and are not used; the message
   *     is for people
   */
  public synchronized boolean reloadIfChanged(Instant now) throws IOException {
    TlsFileContents contents = TlsFileContents.read(files);
    if (contents.hasSameBytes(lastReadContents)) {
      return false;
    }
    lastReadContents = contents;
    if (contents.hasSameBytes(current.contents())) {
      return false;
    }
    LoadedCredentials next = LoadedCredentials.parse(files, contents);
    next.checkReplacementOf(current, now);
    trustManager.replace(next.trustManager());
    current = next;
    return true;
  }

  /**
   * Fails all later handshakes with removed nodes, which it knows by identity and creation time.
   */
  public void rejectRevoked(BiPredicate<PeerIdentity, Instant> isRevoked) {
    trustManager.isRevoked = isRevoked;
  }

  /**
   * Checks that the certificate belongs to the node of a site file.
   *
   * @throws IOException if it does not; the message is for people
   */
  public void checkBelongsTo(SiteConfiguration site) throws IOException {
    current.checkIdentity(site.identity());
    if (site.revokes(site.identity(), creationTime(certificate()))) {
      throw new IOException(
          "`%s` is the certificate of an earlier node named `%s`%nhint: copy the directory that `drover cluster node` created for this one"
              .formatted(files.certificate(), site.node()));
    }
  }

  /** Returns when a certificate was created, in whole seconds. */
  public static Instant creationTime(X509Certificate certificate) {
    return certificate.getNotBefore().toInstant().plus(CLOCK_SKEW);
  }

  /** Returns the node's certificate in use. */
  public X509Certificate certificate() {
    return current.certificate();
  }

  /**
   * Returns an object that changes with each reload. TLS sessions that were negotiated with another
   * version must not be resumed.
   */
  public Object version() {
    return current;
  }

  /** Returns a key manager that always uses the newest key. */
  public X509ExtendedKeyManager keyManager() {
    return keyManager;
  }

  /** Returns a trust manager that always uses the newest authority. */
  public X509ExtendedTrustManager trustManager() {
    return trustManager;
  }

  private final class CurrentKeyStore extends KeyStore.Builder {
    @Override
    public KeyStore getKeyStore() {
      return current.keyStore();
    }

    @Override
    public KeyStore.ProtectionParameter getProtectionParameter(String alias) {
      return LoadedCredentials.NO_PASSWORD;
    }
  }

  /** Checks certificates against the newest trusted authority. */
  private static final class ReloadableTrustManager extends X509ExtendedTrustManager {
    private volatile X509ExtendedTrustManager current;
    private volatile BiPredicate<PeerIdentity, Instant> isRevoked = (peer, time) -> false;

    ReloadableTrustManager(X509ExtendedTrustManager initial) {
      current = initial;
    }

    /** Operators get an answer that explains their revocation instead. */
    private void checkNotRevoked(X509Certificate certificate) throws CertificateException {
      PeerIdentity peer;
      try {
        peer = PeerIdentity.of(certificate);
      } catch (CertificateParsingException e) {
        return; // rejected with its own reason after the handshake
      }
      if (!peer.role().isOperator() && isRevoked.test(peer, creationTime(certificate))) {
        throw new CertificateException(
            "the certificate of `%s` belongs to a node that was removed".formatted(peer.uri()));
      }
    }

    void replace(X509ExtendedTrustManager next) {
      current = next;
    }

    @Override
    public void checkClientTrusted(
        X509Certificate[] chain, String authenticationType, Socket socket)
        throws CertificateException {
      current.checkClientTrusted(chain, authenticationType, socket);
      checkNotRevoked(chain[0]);
    }

    @Override
    public void checkServerTrusted(
        X509Certificate[] chain, String authenticationType, Socket socket)
        throws CertificateException {
      current.checkServerTrusted(chain, authenticationType, socket);
      checkNotRevoked(chain[0]);
    }

    @Override
    public void checkClientTrusted(
        X509Certificate[] chain, String authenticationType, SSLEngine engine)
        throws CertificateException {
      current.checkClientTrusted(chain, authenticationType, engine);
      checkNotRevoked(chain[0]);
    }

    @Override
    public void checkServerTrusted(
        X509Certificate[] chain, String authenticationType, SSLEngine engine)
        throws CertificateException {
      String host = String.valueOf(engine.getPeerHost());
      if (host.contains("_")) {
        // The JDK rejects every such name. gRPC cannot parse it, and leaves the port attached.
        current.checkServerTrusted(chain, authenticationType);
        checkHostName(chain[0], host.split(":", 2)[0]);
      } else {
        current.checkServerTrusted(chain, authenticationType, engine);
      }
      checkNotRevoked(chain[0]);
    }

    private static void checkHostName(X509Certificate certificate, String host)
        throws CertificateException {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      if (names == null
          || names.stream()
              .noneMatch(
                  name ->
                      name.get(0).equals(DNS_NAME)
                          && host.equalsIgnoreCase((String) name.get(1)))) {
        throw new CertificateException("the certificate is not valid for `" + host + "`");
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authenticationType)
        throws CertificateException {
      current.checkClientTrusted(chain, authenticationType);
      checkNotRevoked(chain[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authenticationType)
        throws CertificateException {
      current.checkServerTrusted(chain, authenticationType);
      checkNotRevoked(chain[0]);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return current.getAcceptedIssuers();
    }
  }
}
