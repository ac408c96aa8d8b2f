package dev.drover.protocol.socket;

import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.TrialTime;
import dev.drover.transport.Admission;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.pki.CertificateIssuer;
import dev.drover.transport.tls.PemReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Accepts commands at a {@link CommandSocket}. Only the daemon's owner can open it, who can read
 * the node's key anyway. So a client shows a valid certificate for its name and role, but need not
 * prove that it has the key.
 */
public final class CommandSocketServer implements AutoCloseable {
  /** Port: carries out the commands of operators. Called on any thread. */
  public interface Handler {
    /** Reports whether this member knows a leader. If not, another member may serve better. */
    void checkLeader(Consumer<Boolean> respond);

    /**
     * Carries out a command.
     *
     * @param certificateTime when the operator's certificate was created
     * @param disconnection completes if the client leaves before the response
     */
    void handleLocalCommand(
        PeerIdentity operator,
        Instant certificateTime,
        CommandRequest command,
        Consumer<CommandResponse> respond,
        CompletableFuture<Void> disconnection);
  }

  /** Further clients use the network. */
  private static final int MAX_CLIENTS = 16;

  /** Longer than a client waits. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(80);

  private static final Duration CLIENT_POLL_INTERVAL = Duration.ofMillis(100);

  private final Path file;
  private final X509TrustManager authority;
  private final Admission admission;
  private final Handler handler;
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          MAX_CLIENTS,
          10,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          DaemonThreads.named("local-command"));

  /**
   * Starts to accept commands, in place of an earlier daemon.
   *
   * @throws IOException if the socket cannot be created, for example because its path is too long
   */
  public CommandSocketServer(
      CommandSocket socket, X509TrustManager authority, Admission admission, Handler handler)
      throws IOException {
    this.file = socket.file();
    this.authority = authority;
    this.admission = admission;
    this.handler = handler;
    try {
      Files.deleteIfExists(file);
      server.bind(UnixDomainSocketAddress.of(file));
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    } catch (IOException failure) {
      server.close();
      throw failure;
    }
    DaemonThreads.start("local-commands", this::acceptClients);
  }

  private void acceptClients() {
    try (server) {
      while (true) {
        SocketChannel client = server.accept();
        try {
          threads.execute(() -> serve(client));
        } catch (RejectedExecutionException tooMany) {
          client.close();
        }
      }
    } catch (IOException closed) {
      // Clients use the network from now on.
    }
  }

  private void serve(SocketChannel channel) {
    try (channel;
        AcceptedClient client = new AcceptedClient(channel)) {
      X509Certificate[] chain =
          PemReader.parseCertificates(file, client.receiveCertificate())
              .toArray(X509Certificate[]::new);
      authority.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      PeerIdentity operator = PeerIdentity.of(chain[0]);
      if (!operator.role().isOperator() || admission.rejectionReason(operator) != null) {
        return;
      }
      if (!Boolean.TRUE.equals(await(handler::checkLeader, AcceptedClient.TIMEOUT, () -> false))) {
        return;
      }
      CommandRequest command = client.admit(operator.name());
      Instant certificateTime = CertificateIssuer.creationTime(chain[0]);
      CompletableFuture<Void> disconnection = new CompletableFuture<>();
      CommandResponse response =
          await(
              respond ->
                  handler.handleLocalCommand(
                      operator, certificateTime, command, respond, disconnection),
              TrialTime.extend(RESPONSE_TIMEOUT, command.command()),
              client::hasLeft);
      if (response == null) {
        disconnection.complete(null);
      } else {
        client.respond(response);
      }
    } catch (IOException | GeneralSecurityException rejected) {
      // The client reports the failure, or tries the network.
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns the answer to a question; null if there is none in time, or it is not needed any more.
   */
  private static <T> @Nullable T await(
      Consumer<Consumer<T>> question, Duration timeout, BooleanSupplier isNeedless)
      throws InterruptedException {
    BlockingQueue<T> answers = new ArrayBlockingQueue<>(1);
    question.accept(answers::offer);
    for (long polls = timeout.dividedBy(CLIENT_POLL_INTERVAL); polls > 0; polls--) {
      T answer = answers.poll(CLIENT_POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      if (answer != null || isNeedless.getAsBoolean()) {
        return answer;
      }
    }
    return null;
  }

  /** Removes the socket. A response that is under way, such as that to a stop, gets a second. */
  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdown();
    Await.termination(threads, Duration.ofSeconds(1));
    threads.shutdownNow();
    Files.deleteIfExists(file);
  }
}
