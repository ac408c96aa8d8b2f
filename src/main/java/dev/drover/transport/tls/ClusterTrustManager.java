package dev.drover.transport.tls;

import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Checks the certificates of nodes and operators against the newest trusted authority.
 *
 * <p>The certificate of a node, and that of its operator, count until the node is removed. If they
 * expired, the next restart of a daemon would get a healthy machine fenced.
 */
final class ClusterTrustManager extends X509ExtendedTrustManager {
  /** The type of an alternative name that is a host name (RFC 5280). */
  private static final Integer DNS_NAME = 2;

  private static final NodeList NO_NODES = new NodeList(0, List.of(), List.of(), Map.of(), null);

  private volatile TrustedAuthorities authorities;
  private volatile Supplier<NodeList> nodes = () -> NO_NODES;

  ClusterTrustManager(TrustedAuthorities authorities) {
    this.authorities = authorities;
  }

  void replace(TrustedAuthorities next) {
    authorities = next;
  }

  void follow(Supplier<NodeList> presentNodes) {
    nodes = presentNodes;
  }

  /** Checks that an authentic certificate counts now. */
  private void checkHolder(X509Certificate certificate) throws CertificateException {
    PeerIdentity peer;
    try {
      peer = PeerIdentity.of(certificate);
    } catch (CertificateParsingException e) {
      return; // rejected with its own reason after the handshake
    }
    NodeList list = nodes.get();
    Instant now = Instant.now();
    String subject = "the certificate of `%s`".formatted(peer.uri());
    CertificatePeriod period = CertificatePeriod.of(certificate);
    period.checkBegun(subject, now);
    boolean isRevoked = list.revokes(peer, TlsCredentials.creationTime(certificate));
    if (peer.role().isOperator()) {
      // A revoked operator whose certificate is still valid gets an answer that explains it.
      if (isRevoked || !list.hasOperator(peer)) {
        period.checkNotEnded(subject, now);
      }
    } else if (isRevoked) {
      throw new CertificateException(subject + " belongs to a node that was removed");
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authenticationType, Socket socket)
      throws CertificateException {
    authorities.atCreationOf(chain[0]).checkClientTrusted(chain, authenticationType, socket);
    checkHolder(chain[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authenticationType, Socket socket)
      throws CertificateException {
    authorities.atCreationOf(chain[0]).checkServerTrusted(chain, authenticationType, socket);
    checkHolder(chain[0]);
  }

  @Override
  public void checkClientTrusted(
      X509Certificate[] chain, String authenticationType, SSLEngine engine)
      throws CertificateException {
    authorities.atCreationOf(chain[0]).checkClientTrusted(chain, authenticationType, engine);
    checkHolder(chain[0]);
  }

  @Override
  public void checkServerTrusted(
      X509Certificate[] chain, String authenticationType, SSLEngine engine)
      throws CertificateException {
    X509ExtendedTrustManager authority = authorities.atCreationOf(chain[0]);
    String host = String.valueOf(engine.getPeerHost());
    if (host.contains("_")) {
      // The JDK rejects every such name. gRPC cannot parse it, and leaves the port attached.
      authority.checkServerTrusted(chain, authenticationType);
      checkHostName(chain[0], host.split(":", 2)[0]);
    } else {
      authority.checkServerTrusted(chain, authenticationType, engine);
    }
    checkHolder(chain[0]);
  }

  private static void checkHostName(X509Certificate certificate, String host)
      throws CertificateException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    if (names == null
        || names.stream()
            .noneMatch(name ->
                name.get(0).equals(DNS_NAME) && host.equalsIgnoreCase((String) name.get(1)))) {
      throw new CertificateException("the certificate is not valid for `" + host + "`");
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String authenticationType)
      throws CertificateException {
    authorities.atCreationOf(chain[0]).checkClientTrusted(chain, authenticationType);
    checkHolder(chain[0]);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String authenticationType)
      throws CertificateException {
    authorities.atCreationOf(chain[0]).checkServerTrusted(chain, authenticationType);
    checkHolder(chain[0]);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.certificates().toArray(X509Certificate[]::new);
  }
}
