package dev.drover.transport.http;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Verifies the certificates of servers as Java does, and explains a rejection. */
final class ServerTrust extends X509ExtendedTrustManager {
  private static final int MAX_NAMES = 10;

  private final X509ExtendedTrustManager delegate;

  private ServerTrust(X509ExtendedTrustManager delegate) {
    this.delegate = delegate;
  }

  /** Trusts only some authorities, or those of Java if there are none. */
  static ServerTrust of(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (X509Certificate authority : authorities) {
      store.setCertificateEntry("authority-" + store.size(), authority);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(authorities.isEmpty() ? null : store);
    return new ServerTrust((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    try {
      delegate.checkServerTrusted(chain, type, engine);
    } catch (CertificateException | RuntimeException rejected) {
      throw new CertificateException(explain(chain, type, engine.getPeerHost(), rejected));
    }
  }

  private CheckFailure explain(
      X509Certificate[] chain, String type, String host, Exception rejected)
      throws CertificateException {
    for (X509Certificate certificate : chain) {
      try {
        certificate.checkValidity();
      } catch (CertificateExpiredException expired) {
        return invalidTime("has expired", certificate);
      } catch (CertificateNotYetValidException early) {
        return invalidTime("is not valid yet", certificate);
      }
    }
    try {
      // This form ignores the name of the host.
      delegate.checkServerTrusted(chain, type);
    } catch (CertificateException | RuntimeException untrusted) {
      return new CheckFailure(
          "TLS failed: the certificate is not trusted",
          "it was issued by `%s`; set `ca-file` to the certificate of that authority (%s)"
              .formatted(chain[chain.length - 1].getIssuerX500Principal(), rootMessage(untrusted)));
    }
    return new CheckFailure(
        "TLS failed: the certificate is not valid for `%s`".formatted(host),
        "it is for %s; set `server-name` to such a name (%s)"
            .formatted(namesIn(chain[0]), rootMessage(rejected)));
  }

  private static String rootMessage(Exception error) {
    return CheckFailure.of(error).detail();
  }

  private static CheckFailure invalidTime(String problem, X509Certificate certificate) {
    return new CheckFailure(
        "TLS failed: the certificate " + problem,
        "`%s` is valid from %s to %s"
            .formatted(
                certificate.getSubjectX500Principal(),
                certificate.getNotBefore().toInstant(),
                certificate.getNotAfter().toInstant()));
  }

  private static String namesIn(X509Certificate certificate) throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null
        ? "`" + certificate.getSubjectX500Principal() + "`"
        : names.stream()
            .map(name -> name.get(1))
            .filter(String.class::isInstance)
            .limit(MAX_NAMES)
            .map(name -> "`" + name + "`")
            .collect(Collectors.joining(", "));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    delegate.checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    delegate.checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    delegate.checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    delegate.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    delegate.checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return delegate.getAcceptedIssuers();
  }
}
