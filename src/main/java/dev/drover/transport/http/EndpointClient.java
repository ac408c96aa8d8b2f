package dev.drover.transport.http;

import dev.drover.format.DaemonThreads;
import dev.drover.format.JsonRpc;
import dev.drover.model.config.CheckConfig;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends each request over a new connection, with limits on time and size. Follows no redirect. */
public final class EndpointClient implements AutoCloseable {
  /** A block with a megabyte of transactions takes several as JSON. */
  private static final int MAX_BODY_BYTES = 8 << 20;

  private static final int MAX_WAITING_LOOKUPS = 1000;

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("drover-checks", true), NioIoHandler.newFactory());

  /** A lookup blocks, and must not delay the checks of other hosts. */
  private final Map<String, ExecutorService> resolvers = new ConcurrentHashMap<>();

  private @Nullable SslContext tls;

  /** Holds the body of a response with a status from 200 to 299, or else what went wrong. */
  public record Outcome(boolean isSuccess, String text) {}

  /** Runs an HTTP or TCP check once, and returns what cancels it. */
  public Runnable send(CheckConfig check, Consumer<Outcome> then) {
    Exchange exchange = new Exchange(check);
    Duration timeout = check.timeout();
    Runnable expire = () -> exchange.fail("no response within " + timeout.toMillis() + " ms");
    Future<?> deadline = loop.schedule(expire, timeout.toMillis(), TimeUnit.MILLISECONDS);
    var unused =
        exchange.result.whenComplete((end, error) -> deadline.cancel(false)).thenAccept(then);
    String host = exchange.url.getHost();
    (NetUtil.isValidIpV4Address(host)
            ? loop
            : resolvers.computeIfAbsent(host, any -> newResolver()))
        .execute(exchange::connect);
    return () -> exchange.fail("cancelled");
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

  private synchronized SslContext tls() throws SSLException {
    if (tls == null) {
      tls = SslContextBuilder.forClient().endpointIdentificationAlgorithm("HTTPS").build();
    }
    return tls;
  }

  @Override
  public void close() {
    resolvers.values().forEach(ExecutorService::shutdownNow);
    var unused = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Failures arrive as events of the channel.
  private final class Exchange extends SimpleChannelInboundHandler<HttpObject> {
    private final CheckConfig check;
    private final URI url;
    private final CompletableFuture<Outcome> result = new CompletableFuture<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final boolean needsBody;
    private int status;

    Exchange(CheckConfig check) {
      this.check = check;
      needsBody = check.readsResponse() || JsonRpc.isRequest(check.requestBody());
      url =
          URI.create(check.settings().getOrDefault("http", "tcp://" + check.settings().get("tcp")));
    }

    private int port() {
      return url.getPort() >= 0 ? url.getPort() : url.getScheme().equals("https") ? 443 : 80;
    }

    void connect() {
      if (!result.isDone()) {
        Bootstrap bootstrap = new Bootstrap().group(loop).channelFactory(NioSocketChannel::new);
        bootstrap.disableResolver().handler(this);
        ChannelFuture connection = bootstrap.connect(new InetSocketAddress(url.getHost(), port()));
        result.whenComplete((text, error) -> connection.channel().close());
        connection.addListener(
            done -> {
              if (!done.isSuccess()) {
                fail(Objects.requireNonNullElse(done.cause().getMessage(), "unknown host"));
              }
            });
      }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) throws SSLException {
      if (url.getScheme().equals("tcp")) {
        result.complete(new Outcome(true, ""));
        return;
      }
      context.pipeline().addFirst(new HttpClientCodec());
      if (url.getScheme().equals("https")) {
        context.pipeline().addFirst(tls().newHandler(context.alloc(), url.getHost(), port()));
      }
      context.writeAndFlush(encode());
    }

    private HttpRequest encode() {
      String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
      String target = url.getRawQuery() == null ? path : path + "?" + url.getRawQuery();
      var message = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, target);
      message.headers().set("Host", url.getRawAuthority()).set("Connection", "close");
      String json = check.settings().get("post");
      if (json != null) {
        int length = message.content().writeCharSequence(json, StandardCharsets.UTF_8);
        message.setMethod(HttpMethod.POST);
        message.headers().set("Content-Type", "application/json").set("Content-Length", length);
      }
      String token = check.settings().get("token");
      if (token != null) {
        message.headers().set("Authorization", "Bearer " + token);
      }
      return message;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
      if (part instanceof HttpResponse response) {
        status = response.status().code();
      }
      if (part instanceof HttpContent content) {
        body.writeBytes(ByteBufUtil.getBytes(content.content()));
      }
      if (part.decoderResult().isFailure()) {
        fail("the response is not valid HTTP");
      } else if (status >= 300) {
        fail("HTTP status " + status);
      } else if (body.size() > MAX_BODY_BYTES) {
        fail("the response exceeds " + MAX_BODY_BYTES + " bytes");
      } else if (status >= 200 && (!needsBody || part instanceof LastHttpContent)) {
        result.complete(new Outcome(true, body.toString(StandardCharsets.UTF_8)));
      }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      fail("the connection ended without a complete response");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      // The messages of TLS errors may quote the response.
      fail(cause.getCause() instanceof SSLException ? "TLS failed" : "the connection was lost");
    }

    void fail(String reason) {
      result.complete(new Outcome(false, reason));
    }
  }
}
