package dev.drover.transport.http;

import dev.drover.format.DaemonThreads;
import dev.drover.format.configuration.CheckEndpoint;
import dev.drover.format.configuration.CheckEndpoint.Protocol;
import dev.drover.model.config.CheckConfig;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends each request over a new connection, with limits on time and size. Follows no redirect. */
public final class EndpointClient implements AutoCloseable {
  private static final int MAX_WAITING_LOOKUPS = 1000;

  /** Port: looks up the addresses of a host, and may block. */
  @FunctionalInterface
  public interface NameLookup {
    List<InetAddress> addressesOf(String host) throws UnknownHostException;
  }

  /**
   * The result of a request.
   *
   * @param problem what went wrong, without any text of the server; null if nothing did
   * @param detail more about the result, which may quote a certificate or a header; may be empty
   * @param body see {@link ResponseBody#text}
   * @param isTooLarge whether the response was complete, but too large to be read
   */
  public record Outcome(@Nullable String problem, String detail, String body, boolean isTooLarge) {
    Outcome(@Nullable String problem, String detail, String body) {
      this(problem, detail, body, false);
    }
  }

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("drover-checks", true), NioIoHandler.newFactory());

  /** A lookup or a file may block, and must not delay the checks of other hosts. */
  private final Map<String, ExecutorService> resolvers = new ConcurrentHashMap<>();

  private final ClientTls tls = new ClientTls();
  private final NameLookup names;

  public EndpointClient() {
    this(host -> List.of(InetAddress.getAllByName(host)));
  }

  public EndpointClient(NameLookup names) {
    this.names = names;
  }

  /** Runs an HTTP or TCP check once, and returns what cancels it. */
  public Runnable send(CheckConfig check, Consumer<Outcome> then) {
    CheckEndpoint endpoint = CheckEndpoint.of(check);
    Exchange exchange = new Exchange(check);
    Future<?> deadline =
        loop.schedule(exchange::expire, check.timeout().toMillis(), TimeUnit.MILLISECONDS);
    var unused =
        exchange.result.whenComplete((end, error) -> deadline.cancel(false)).thenAccept(then);
    boolean mayBlock =
        endpoint.protocol() == Protocol.HTTPS || !NetUtil.isValidIpV4Address(endpoint.host());
    Executor executor =
        mayBlock ? resolvers.computeIfAbsent(endpoint.host(), any -> newResolver()) : loop;
    executor.execute(() -> prepare(check, endpoint, exchange));
    return () -> exchange.fail(new CheckFailure("cancelled", ""));
  }

  private void prepare(CheckConfig check, CheckEndpoint endpoint, Exchange exchange) {
    if (exchange.result.isDone()) {
      return;
    }
    try {
      List<InetAddress> addresses = names.addressesOf(endpoint.host());
      AddressRace race =
          new AddressRace(
              loop,
              addresses,
              endpoint.port(),
              conversation(check, endpoint, exchange),
              exchange::fail);
      exchange.connecting();
      loop.execute(race::start);
      var unused = exchange.result.thenRunAsync(race::close, loop);
    } catch (UnknownHostException unknown) {
      exchange.fail(
          new CheckFailure(
              "unknown host `" + endpoint.host() + "`", String.valueOf(unknown.getMessage())));
    } catch (CheckFailure failure) {
      exchange.fail(failure);
    } catch (IllegalArgumentException invalid) {
      exchange.fail(
          new CheckFailure("the request is not valid", String.valueOf(invalid.getMessage())));
    }
  }

  /** Returns what a check does once it is connected. */
  private Consumer<Channel> conversation(
      CheckConfig check, CheckEndpoint endpoint, Exchange exchange) throws CheckFailure {
    if (endpoint.protocol() == Protocol.TCP) {
      return channel -> exchange.result.complete(new Outcome(null, "connected", ""));
    }
    HttpRequest request = CheckRequest.create(check, endpoint);
    SslHandler handler =
        endpoint.protocol() == Protocol.HTTPS ? tls.createHandler(check, endpoint) : null;
    return channel -> exchange.send(channel, request, handler);
  }

  /** Its thread ends when it is idle. A discarded check fails at its deadline. */
  private static ExecutorService newResolver() {
    return new ThreadPoolExecutor(
        0,
        1,
        1,
        TimeUnit.MINUTES,
        new LinkedBlockingQueue<>(MAX_WAITING_LOOKUPS),
        DaemonThreads.named("check-names"),
        new ThreadPoolExecutor.DiscardOldestPolicy());
  }

  @Override
  public void close() {
    resolvers.values().forEach(ExecutorService::shutdownNow);
    var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
