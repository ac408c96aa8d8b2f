package dev.drover.executor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.format.configuration.CheckMistake;
import dev.drover.model.config.CheckConfig;
import dev.drover.transport.http.EndpointClient;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.pki.PemFiles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs checks against servers on loopback, and examines what they say about a failure. */
class CheckTrialTest {
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nwell";
  private static final Duration DAY = Duration.ofDays(1);

  private final LocalProgramRunner programs =
      new LocalProgramRunner(LocalProgramRunner.ProcessLimits.defaults(1));

  /** Only the last address of each name has a server. */
  private final EndpointClient endpoints =
      new EndpointClient(host -> {
        if (host.equals("nowhere")) {
          throw new UnknownHostException(host);
        }
        return List.of(InetAddress.getByName("127.0.0.2"), InetAddress.getByName("127.0.0.1"));
      });

  private final List<String> request = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void close() {
    programs.close();
    endpoints.close();
  }

  private CompletableFuture<CheckTrial> start(String... pairs) {
    Map<String, String> settings = new HashMap<>(Map.of("timeout", "30s"));
    for (int i = 0; i < pairs.length; i += 2) {
      settings.put(pairs[i], pairs[i + 1]);
    }
    CheckConfig check = new CheckConfig("up", settings);
    assertThat(CheckMistake.findAll(check)).isEmpty();
    CompletableFuture<CheckTrial> trial = new CompletableFuture<>();
    CheckTrial.run(
        new RequestAgent(programs, endpoints),
        InstantSource.system(),
        "web",
        check,
        "a",
        trial::complete);
    return trial.orTimeout(1, TimeUnit.MINUTES);
  }

  /** Answers one request, and keeps the connection open until the check has ended. */
  private CheckTrial serve(
      ServerSocketFactory sockets, String response, String site, String... pairs)
      throws IOException {
    try (ServerSocket server =
        sockets.createServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
      server.setSoTimeout(30_000);
      String url = site + ":" + server.getLocalPort() + "/";
      var trial =
          start(Stream.concat(Stream.of(pairs), Stream.of("http", url)).toArray(String[]::new));
      try (Socket client = server.accept()) {
        client.setSoTimeout(30_000);
        if (client instanceof SSLSocket || site.startsWith("http:")) {
          readRequest(client);
        }
        client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        return trial.join();
      } catch (SSLException | SocketException rejectedByClient) {
        return trial.join();
      }
    }
  }

  private CheckTrial serve(String response, String... pairs) throws IOException {
    return serve(ServerSocketFactory.getDefault(), response, "http://my_host", pairs);
  }

  private void readRequest(Socket client) throws IOException {
    request.clear();
    var in =
        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
      request.add(line);
    }
    if (client instanceof SSLSocket tls && tls.getSession() instanceof ExtendedSSLSession session) {
      session
          .getRequestedServerNames()
          .forEach(name -> request.add("SNI " + ((SNIHostName) name).getAsciiName()));
    }
  }

  /** Returns the sockets of a server for {@code shop}, and writes its authority to a file. */
  private ServerSocketFactory tls(Instant issued) throws Exception {
    CertificateIssuer issuer =
        new CertificateIssuer(Clock.fixed(issued, ZoneOffset.UTC), new SecureRandom());
    CertificateIssuer.Credential authority = issuer.createAuthority("own", DAY.multipliedBy(100));
    CertificateIssuer.Credential server =
        issuer.issue(
            authority, new PeerIdentity("own", PeerRole.MEMBER, "a"), List.of("shop"), DAY);
    Files.deleteIfExists(Path.of(authorityFile()));
    new PemFiles(folder).writeAuthority(authority.certificate());
    KeyStore keys = KeyStore.getInstance("PKCS12");
    keys.load(null, null);
    keys.setKeyEntry("a", server.key(), new char[0], new X509Certificate[] {server.certificate()});
    KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
    managers.init(keys, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    return context.getServerSocketFactory();
  }

  private String authorityFile() {
    return folder.resolve("authority.pem").toString();
  }

  private String secretFile(String content) throws IOException {
    return "secret-file:" + Files.writeString(Files.createTempFile(folder, "", ""), content + "\n");
  }

  @Test
  void httpsWorksWithAPrivateAuthorityAndAPasswordFromAFile() throws Exception {
    CheckTrial trial =
        serve(
            tls(Instant.now()),
            OK,
            "https://127.0.0.1",
            "ca-file",
            authorityFile(),
            "server-name",
            "shop",
            "user",
            "ann",
            "password",
            secretFile("sesame"),
            "header.X-Key",
            secretFile("k-123"));
    assertThat(trial.result()).as(trial.toString()).isEqualTo(CheckTrial.Result.PASSED);
    assertThat(trial.response()).isEqualTo("well");
    assertThat(request)
        .contains("Authorization: Basic YW5uOnNlc2FtZQ==", "X-Key: k-123", "SNI shop")
        .anyMatch(line -> line.startsWith("Host: shop:"));
  }

  @Test
  void eachFailureOfTlsHasItsOwnReason() throws Exception {
    ServerSocketFactory valid = tls(Instant.now());
    CheckTrial untrusted = serve(valid, OK, "https://shop");
    assertThat(untrusted.reason()).isEqualTo("TLS failed: the certificate is not trusted");
    assertThat(untrusted.detail()).contains("own", "set `ca-file`");

    CheckTrial otherName = serve(valid, OK, "https://127.0.0.1", "ca-file", authorityFile());
    assertThat(otherName.reason())
        .isEqualTo("TLS failed: the certificate is not valid for `127.0.0.1`");
    assertThat(otherName.detail()).contains("`shop`", "set `server-name`");

    ServerSocketFactory expired = tls(Instant.now().minus(DAY.multipliedBy(3)));
    assertThat(serve(expired, OK, "https://shop", "ca-file", authorityFile()).reason())
        .isEqualTo("TLS failed: the certificate has expired");
    assertThat(serve(valid, OK, "https://shop", "ca-file", authorityFile()).reason())
        .as("the file has another authority now")
        .isEqualTo("TLS failed: the certificate is not trusted");
    assertThat(serve(ServerSocketFactory.getDefault(), OK, "https://shop").reason())
        .isEqualTo("TLS failed: the server does not speak TLS");
  }

  @Test
  void missingFilesAndHostsAreNamed() {
    String missing = folder.resolve("missing").toString();
    assertThat(start("http", "https://shop", "ca-file", missing).join().reason())
        .contains("cannot read `ca-file`", missing);
    assertThat(start("http", "http://shop", "token", "secret-file:" + missing).join().reason())
        .contains("cannot read `token`", missing);
    assertThat(start("tcp", "nowhere:1").join().reason()).isEqualTo("unknown host `nowhere`");
  }

  @Test
  void redirectNamesItsTargetWithoutTheQuery() throws IOException {
    CheckTrial trial =
        serve("HTTP/1.1 301 Moved\r\nLocation: /login?t=abc\r\nContent-Length: 0\r\n\r\n");
    assertThat(trial.reason()).isEqualTo("HTTP status 301");
    assertThat(trial.detail()).contains("`/login`").doesNotContain("abc");
  }

  @Test
  void responseIsShownWithoutSecretsOrControlCharacters() throws IOException {
    CheckTrial trial =
        serve(
            "HTTP/1.1 500 No\r\nContent-Length: 11\r\n\r\nbad sesame\033",
            "token",
            secretFile("sesame"));
    assertThat(trial.response()).isEqualTo("bad ***\\x1b");
    assertThat(request).contains("Authorization: Bearer sesame");
  }

  @Test
  void bodyThatHangsFails() throws IOException {
    assertThat(serve("HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nwe", "timeout", "2s").reason())
        .isEqualTo("no response within 2000 ms");
  }

  @Test
  void errorOutputOfACommandIsShownWithoutItsArguments() {
    assertThat(start("command", "echo 'the disk is full' >&2; exit 3").join().detail())
        .isEqualTo("the disk is full");
    for (String arguments :
        List.of("-u ann:sesame", "-H 'X: Bearer sesame'", "-psesame", "-a sesame")) {
      CheckTrial trial =
          start("command", "set -- " + arguments + "; echo \"denied: $*\" >&2; false").join();
      assertThat(trial.reason()).isEqualTo("exit code 1");
      assertThat(trial.detail()).startsWith("denied: ").doesNotContain("sesame");
    }
  }
}
