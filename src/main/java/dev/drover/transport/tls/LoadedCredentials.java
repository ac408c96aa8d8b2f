package dev.drover.transport.tls;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * A certificate, its key and the trusted authority, which were loaded together.
 *
 * @param keyStore holds the certificate and its key, protected by {@link #NO_PASSWORD}
 */
record LoadedCredentials(
    TlsFileContents contents,
    SiteConfiguration.TlsFiles files,
    X509Certificate certificate,
    KeyStore keyStore,
    TrustedAuthorities authorities) {
  static final KeyStore.PasswordProtection NO_PASSWORD =
      new KeyStore.PasswordProtection(new char[0]);

  static LoadedCredentials parse(SiteConfiguration.TlsFiles files, TlsFileContents contents)
      throws IOException {
    try {
      List<X509Certificate> chain =
          PemReader.parseCertificates(files.certificate(), contents.certificate());
      PrivateKey key = PemReader.parseKey(files.key(), contents.key(), chain.get(0));
      List<X509Certificate> authorities =
          PemReader.parseCertificates(files.authority(), contents.authority());
      KeyStore keyStore = createEmptyStore();
      keyStore.setEntry(
          "node",
          new KeyStore.PrivateKeyEntry(key, chain.toArray(X509Certificate[]::new)),
          NO_PASSWORD);
      return new LoadedCredentials(
          contents, files, chain.get(0), keyStore, new TrustedAuthorities(authorities));
    } catch (GeneralSecurityException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Creates a key store in memory. Its type is JKS because each handshake reads the key from it:
   * the default type PKCS #12 needs up to 60 ms of processor time for that.
   */
  private static KeyStore createEmptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, NO_PASSWORD.getPassword());
    return store;
  }

  /**
   * Checks that these credentials may replace the previous ones.
   *
   * @throws IOException if they belong to another node or authority; the message is for people
   */
  void checkReplacementOf(LoadedCredentials previous) throws IOException {
    checkIdentity(previous.identity());
    try {
      authorities
          .atCreationOf(certificate)
          .checkClientTrusted(
              new X509Certificate[] {certificate}, certificate.getPublicKey().getAlgorithm());
    } catch (CertificateException e) {
      throw new IOException(
          "`%s` is not valid for the authority `%s`: %s%nhint: check whether it was issued by another authority"
              .formatted(files.certificate(), files.authority(), e.getMessage()),
          e);
    }
  }

  /** Checks that the certificate has become valid. */
  void checkBegun(Instant now) throws IOException {
    try {
      CertificatePeriod.of(certificate).checkBegun("`" + files.certificate() + "`", now);
    } catch (CertificateException e) {
      throw new IOException(
          e.getMessage()
              + "\nhint: compare this clock with that of the machine that issued the certificate; it is loaded as soon as it is valid",
          e);
    }
  }

  void checkIdentity(PeerIdentity expected) throws IOException {
    PeerIdentity identity = identity();
    if (!identity.equals(expected)) {
      throw new IOException(
          "`%s` is a certificate of `%s`, expected one of `%s`%nhint: check whether the files of two nodes were swapped"
              .formatted(files.certificate(), identity.uri(), expected.uri()));
    }
  }

  private PeerIdentity identity() throws IOException {
    try {
      return PeerIdentity.of(certificate);
    } catch (CertificateParsingException e) {
      throw new IOException("`%s`: %s".formatted(files.certificate(), e.getMessage()), e);
    }
  }

  /** The bytes of the authority, certificate and key files at one moment. */
  @SuppressWarnings("ArrayRecordComponent")
  record TlsFileContents(byte[] authority, byte[] certificate, byte[] key) {
    static TlsFileContents read(SiteConfiguration.TlsFiles files) throws IOException {
      return new TlsFileContents(
          PemReader.readFile(files.authority()),
          PemReader.readFile(files.certificate()),
          PemReader.readFile(files.key()));
    }

    boolean hasSameBytes(TlsFileContents other) {
      return Arrays.equals(authority, other.authority)
          && Arrays.equals(certificate, other.certificate)
          && Arrays.equals(key, other.key);
    }
  }
}
