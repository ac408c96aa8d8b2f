package dev.drover.transport.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** The authorities of a cluster. They are trusted by their keys, so their expiry has no effect. */
record TrustedAuthorities(List<X509Certificate> certificates) {
  /**
   * Returns the JDK's trust manager, set to the day on which a certificate became valid. It checks
   * everything except the present time, which is left to the caller.
   */
  X509ExtendedTrustManager atCreationOf(X509Certificate certificate) throws CertificateException {
    Set<TrustAnchor> anchors =
        certificates.stream()
            .map(authority -> new TrustAnchor(authority, null))
            .collect(Collectors.toSet());
    try {
      PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, null);
      parameters.setRevocationEnabled(false);
      parameters.setDate(certificate.getNotBefore());
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(new CertPathTrustManagerParameters(parameters));
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException e) {
      throw new CertificateException("this JDK has no trust manager `PKIX`", e);
    }
  }
}
