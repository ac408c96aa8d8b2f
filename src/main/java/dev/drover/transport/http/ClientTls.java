package dev.drover.transport.http;

import dev.drover.format.configuration.CheckEndpoint;
import dev.drover.model.config.CheckConfig;
import dev.drover.transport.tls.PemReader;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** Creates the TLS handlers of HTTPS checks. Thread-safe. */
final class ClientTls {
  private static final int MAX_CONTEXTS = 100;

  /** By the trusted authorities, so that a changed file takes effect with the next run. */
  private final Map<List<X509Certificate>, SslContext> contexts = new ConcurrentHashMap<>();

  /**
   * Returns the handler for one connection. Reads the check's {@code ca-file}, and so may block.
   */
  SslHandler createHandler(CheckConfig check, CheckEndpoint endpoint) throws CheckFailure {
    String name =
        check.settings().getOrDefault("server-name", endpoint.host()).replaceFirst("\\.$", "");
    SslHandler handler =
        contextFor(check).newHandler(ByteBufAllocator.DEFAULT, name, endpoint.port());
    // The timeout of the check applies instead.
    handler.setHandshakeTimeoutMillis(0);
    if (!NetUtil.isValidIpV4Address(name) && !NetUtil.isValidIpV6Address(name)) {
      // By itself, Java sends no name without a dot.
      SSLParameters parameters = handler.engine().getSSLParameters();
      parameters.setServerNames(List.of(new SNIHostName(name.getBytes(StandardCharsets.US_ASCII))));
      handler.engine().setSSLParameters(parameters);
    }
    return handler;
  }

  private SslContext contextFor(CheckConfig check) throws CheckFailure {
    String file = check.settings().get("ca-file");
    List<X509Certificate> authorities = file == null ? List.of() : readAuthorities(Path.of(file));
    SslContext known = contexts.get(authorities);
    if (known != null) {
      return known;
    } else if (contexts.size() >= MAX_CONTEXTS) {
      contexts.clear();
    }
    try {
      SslContext created =
          SslContextBuilder.forClient()
              .endpointIdentificationAlgorithm("HTTPS")
              .trustManager(ServerTrust.of(authorities))
              .build();
      contexts.put(authorities, created);
      return created;
    } catch (GeneralSecurityException | IOException failure) {
      throw CheckFailure.of(new SSLException(failure));
    }
  }

  private static List<X509Certificate> readAuthorities(Path file) throws CheckFailure {
    String problem = "cannot read `ca-file` from `%s`: expected ".formatted(file);
    // A pipe or device could block the thread for ever.
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new CheckFailure(problem + "a readable file", "");
    }
    try {
      return PemReader.parseCertificates(file, PemReader.readFile(file));
    } catch (GeneralSecurityException | IOException invalid) {
      throw new CheckFailure(
          problem + "certificates in PEM format", String.valueOf(invalid.getMessage()));
    }
  }
}
