package dev.drover.transport.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and private keys from PEM files. */
public final class PemReader {
  /** Far more than a chain of certificates needs. */
  private static final int MAX_FILE_BYTES = 256 * 1024;

  /** Compiled at each use, because a command on a member reads no key. */
  private static final String PRIVATE_KEY =
      "-----BEGIN PRIVATE KEY-----([^-]*)-----END PRIVATE KEY-----";

  private static final Map<String, String> SIGNATURE_ALGORITHMS =
      Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA", "EdDSA", "EdDSA");

  private static final byte[] SAMPLE = {1, 2, 3};

  private PemReader() {}

  /**
   * Reads a whole file.
   *
   * @throws IOException if the file is missing or too long
   */
  public static byte[] readFile(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MAX_FILE_BYTES + 1);
      if (content.length > MAX_FILE_BYTES) {
        throw new IOException("`%s` has more than %d bytes".formatted(file, MAX_FILE_BYTES));
      }
      return content;
    }
  }

  /**
   * Parses the certificates of a file, in their order.
   *
   * @param file for messages only
   * @return one certificate or more
   * @throws GeneralSecurityException if there is none, or something else
   */
  public static List<X509Certificate> parseCertificates(Path file, byte[] content)
      throws GeneralSecurityException {
    List<X509Certificate> certificates;
    try {
      certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(content))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
    } catch (CertificateException e) {
      throw new CertificateException(
          "`%s`: expected certificates: %s".formatted(file, e.getMessage()), e);
    }
    if (certificates.isEmpty()) {
      throw new CertificateException("`%s`: expected a certificate".formatted(file));
    }
    return certificates;
  }

  /**
   * Parses the private key that belongs to a certificate.
   *
   * @param file for messages only
   * @throws GeneralSecurityException if there is no key, or the key of another certificate
   */
  public static PrivateKey parseKey(Path file, byte[] content, X509Certificate certificate)
      throws GeneralSecurityException {
    Matcher block =
        Pattern.compile(PRIVATE_KEY).matcher(new String(content, StandardCharsets.US_ASCII));
    String algorithm = certificate.getPublicKey().getAlgorithm();
    if (!block.find() || !SIGNATURE_ALGORITHMS.containsKey(algorithm)) {
      throw new GeneralSecurityException(
          "`%s`: expected a private key for `%s` in PKCS #8 format".formatted(file, algorithm));
    }
    try {
      byte[] encoded = Base64.getMimeDecoder().decode(block.group(1));
      PrivateKey key =
          KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      if (matches(key, certificate)) {
        return key;
      }
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      // without the cause, whose message may contain parts of the key
      throw new GeneralSecurityException(
          "`%s`: expected a private key for `%s`".formatted(file, algorithm));
    }
    throw new GeneralSecurityException(
        "`%s` does not match the certificate%nhint: replace the key and the certificate together"
            .formatted(file));
  }

  /** Checks that the certificate verifies what the key signs. */
  private static boolean matches(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    Signature signature =
        Signature.getInstance(String.valueOf(SIGNATURE_ALGORITHMS.get(key.getAlgorithm())));
    signature.initSign(key);
    signature.update(SAMPLE);
    byte[] signed = signature.sign();
    signature.initVerify(certificate.getPublicKey());
    signature.update(SAMPLE);
    return signature.verify(signed);
  }
}
