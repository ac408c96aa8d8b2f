package dev.drover.transport.pki;

import dev.drover.format.DurableFiles;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.pki.CertificateIssuer.Credential;
import dev.drover.transport.tls.PemReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;

/**
 * Reads and writes certificates and keys as PEM files in one directory. These are {@code
 * authority.pem}, perhaps {@code authority.key}, and {@code NAME.pem} and {@code NAME.key} of a
 * node or operator.
 */
public final class PemFiles {
  private static final String AUTHORITY_NAME = "authority";
  private static final String CERTIFICATE_LABEL = "CERTIFICATE";
  private static final String KEY_LABEL = "PRIVATE KEY";

  /** An existing directory. */
  private final Path folder;

  public PemFiles(Path folder) {
    this.folder = folder;
  }

  public Path folder() {
    return folder;
  }

  /**
   * Writes an authority with its key, for the place where certificates are issued.
   *
   * @throws java.nio.file.FileAlreadyExistsException if a file exists; it is not changed
   */
  public void writeAuthority(Credential authority) throws IOException, GeneralSecurityException {
    writeCertificateAndKey(AUTHORITY_NAME, authority);
  }

  /**
   * Writes the certificate of an authority without its key, for nodes.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists; it is not changed
   */
  public void writeAuthority(X509Certificate authority)
      throws IOException, GeneralSecurityException {
    DurableFiles.createPrivate(
        folder.resolve(AUTHORITY_NAME + ".pem"), toPem(CERTIFICATE_LABEL, authority.getEncoded()));
  }

  /**
   * Writes the certificate and key of a node or operator.
   *
   * @param name name of the files, without their extension
   * @throws java.nio.file.FileAlreadyExistsException if a file exists; it is not changed
   */
  public void writeNode(String name, Credential credential)
      throws IOException, GeneralSecurityException {
    PeerIdentity.checkName("node", name);
    if (name.equals(AUTHORITY_NAME)) {
      throw new IllegalArgumentException("`" + name + "`: reserved for the authority");
    }
    writeCertificateAndKey(name, credential);
  }

  /**
   * Reads an authority with its key.
   *
   * @throws IOException if a file is missing or too long
   * @throws GeneralSecurityException if a file is invalid
   */
  public Credential readAuthority() throws IOException, GeneralSecurityException {
    X509Certificate certificate = readCertificate(AUTHORITY_NAME);
    Path file = folder.resolve(AUTHORITY_NAME + ".key");
    return new Credential(
        certificate, PemReader.parseKey(file, PemReader.readFile(file), certificate));
  }

  /**
   * Reads a certificate without its key.
   *
   * @param name name of the file, without its extension
   * @throws IOException if the file is missing or too long
   * @throws GeneralSecurityException if the file is invalid
   */
  public X509Certificate readCertificate(String name) throws IOException, GeneralSecurityException {
    Path file = folder.resolve(name + ".pem");
    return PemReader.parseCertificates(file, PemReader.readFile(file)).get(0);
  }

  /** Writes the key first, because a certificate without a key would look complete. */
  private void writeCertificateAndKey(String name, Credential credential)
      throws IOException, GeneralSecurityException {
    Path key = folder.resolve(name + ".key");
    DurableFiles.createPrivate(key, toPem(KEY_LABEL, credential.key().getEncoded()));
    try {
      DurableFiles.createPrivate(
          folder.resolve(name + ".pem"),
          toPem(CERTIFICATE_LABEL, credential.certificate().getEncoded()));
    } catch (IOException e) {
      Files.deleteIfExists(key);
      throw e;
    }
  }

  private static String toPem(String label, byte[] encoded) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(
            label, Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded), label);
  }
}
