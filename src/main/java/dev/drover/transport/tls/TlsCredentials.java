package dev.drover.transport.tls;

import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.LoadedCredentials.TlsFileContents;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.KeyStoreBuilderParameters;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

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

  private final SiteConfiguration.TlsFiles files;
  private final X509ExtendedKeyManager keyManager;
  private final ClusterTrustManager trustManager;
  private TlsFileContents lastReadContents;
  private volatile LoadedCredentials current;

  /** The credentials in the files, while they wait to become valid. */
  private @Nullable LoadedCredentials renewal;

  private TlsCredentials(SiteConfiguration.TlsFiles files, TlsFileContents contents)
      throws IOException {
    this.files = files;
    this.lastReadContents = contents;
    this.current = LoadedCredentials.parse(files, contents);
    this.keyManager = createKeyManager(new CurrentKeyStore());
    this.trustManager = new ClusterTrustManager(current.authorities());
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
   * the same node, come from the authority, and have become valid.
   *
   * @return whether new credentials are used from now on
   * @throws IOException if the files have changed since the last call and are not used; the message
   *     is for people. A certificate that is not valid yet is used by a later call.
   */
  public synchronized boolean reloadIfChanged(Instant now) throws IOException {
    TlsFileContents contents = TlsFileContents.read(files);
    if (contents.hasSameBytes(lastReadContents)) {
      return useRenewal(now);
    }
    lastReadContents = contents;
    renewal = null;
    if (contents.hasSameBytes(current.contents())) {
      return false;
    }
    LoadedCredentials next = LoadedCredentials.parse(files, contents);
    next.checkReplacementOf(current);
    renewal = next;
    next.checkBegun(now);
    return useRenewal(now);
  }

  private boolean useRenewal(Instant now) {
    LoadedCredentials next = renewal;
    if (next == null || !CertificatePeriod.of(next.certificate()).hasBegun(now)) {
      return false;
    }
    trustManager.replace(next.authorities());
    current = next;
    renewal = null;
    return true;
  }

  /**
   * Fails all later handshakes with removed nodes, and accepts the operators of listed nodes after
   * their certificates have expired.
   */
  public void follow(Supplier<NodeList> nodes) {
    trustManager.follow(nodes);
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
}
