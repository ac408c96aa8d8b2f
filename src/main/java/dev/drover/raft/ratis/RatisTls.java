package dev.drover.raft.ratis;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.tls.TlsCredentials;
import java.time.Instant;
import java.util.function.BiPredicate;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/**
 * Configures mutual TLS 1.3 for replication. It uses the JDK, because OpenSSL would unpack a
 * library into a temporary directory.
 */
final class RatisTls {
  private RatisTls() {}

  /**
   * Creates the parameters of a Ratis server. Reloaded credentials apply to the next full
   * handshake.
   *
   * @param isListed whether a peer is a member now
   */
  static Parameters of(TlsCredentials credentials, BiPredicate<PeerIdentity, Instant> isListed) {
    GrpcTlsConfig.Builder tls = GrpcTlsConfig.newBuilder();
    tls.setMutualTls(true);
    tls.setSslProvider(SslProvider.JDK);
    tls.setProtocols("TLSv1.3");
    tls.setCipherSuites(TlsCredentials.CIPHERS);
    tls.setTrustManager(credentials.trustManager());
    tls.setKeyManager(credentials.keyManager());
    Parameters parameters = new Parameters();
    GrpcConfigKeys.TLS.setConf(parameters, tls.build());
    GrpcConfigKeys.Server.setServicesCustomizer(
        parameters, new MemberAuthorizationInterceptor(credentials.certificate(), isListed));
    return parameters;
  }
}
