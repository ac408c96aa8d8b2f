package dev.drover.transport.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers requests over plain HTTP, and ignores their bodies. Each connection ends after one
 * answer. Time, size and number of connections are limited. At that limit, the oldest idle
 * connection gives way to a new one.
 */
public final class HttpServer implements AutoCloseable {
  static final int MAX_CONNECTIONS = 100;

  private static final int MAX_CHUNK_LENGTH = 8192;

  /** The time to send a request, so that a slow client does not keep its place. */
  private static final Duration MAX_REQUEST_TIME = Duration.ofSeconds(10);

  /** The beginning of a request target that is a full URL. */
  private static final Pattern ORIGIN = Pattern.compile("(?i)https?://([^/?#]*)");

  private static final Limits PAGE_LIMITS =
      new Limits(MAX_CONNECTIONS, 1024, 8192, MAX_REQUEST_TIME);

  /**
   * The limits of a server.
   *
   * @param connectionTime the time for a whole connection, including the answer
   */
  public record Limits(
      int connections, int lineLength, int headersLength, Duration connectionTime) {}

  /**
   * A request.
   *
   * @param port the port at which it has arrived
   * @param method {@code GET} for {@code HEAD}, too; the server leaves out the text of that answer
   * @param path as it was sent, without scheme, host and query
   * @param parameters the first value of each parameter in the query
   * @param headers by name in lower case; commas join the values of a repeated header
   */
  public record Request(
      int port,
      String method,
      String path,
      Map<String, String> parameters,
      Map<String, String> headers) {}

  /**
   * An answer.
   *
   * @param status the HTTP status code, such as 200
   * @param contentType the type of the text, such as {@code text/plain}
   * @param headers further headers
   */
  public record Response(int status, String contentType, String text, Map<String, String> headers) {
    public Response(int status, String contentType, String text) {
      this(status, contentType, text, Map.of());
    }

    /** Creates an answer with a line of plain text. */
    public static Response ofText(int status, String text) {
      return new Response(status, "text/plain; charset=utf-8", text + "\n");
    }

    /** Creates the answer to a request for a page that has another method. */
    public static Response ofWrongMethod(Request request, String expected) {
      return ofText(405, "found the method %s, expected %s".formatted(request.method(), expected))
          .withHeaders(Map.of("allow", expected.equals("GET") ? "GET, HEAD" : expected));
    }

    /** Returns this answer with further headers. */
    public Response withHeaders(Map<String, String> added) {
      Map<String, String> all = new HashMap<>(headers);
      all.putAll(added);
      return new Response(status, contentType, text, all);
    }
  }

  private final Limits limits;
  private final Function<Request, Response> handler;
  private final Executor executor;
  private final Consumer<Throwable> onError;
  private final EventLoopGroup thread =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("drover-http", true), NioIoHandler.newFactory());
  private final Channel serverChannel;

  /** The number of open connections; used on the server's thread only. */
  private int connectionCount;

  /** The connections that have not sent a request, oldest first; likewise. */
  private final Set<Channel> idleConnections = new LinkedHashSet<>();

  /**
   * Starts to answer GET, HEAD and OPTIONS requests for pages, one after the other.
   *
   * @param address port 0 chooses a free port
   * @param pages creates the answer for a decoded path
   * @param onError receives errors of {@code pages}
   * @throws IOException if the address is not available
   */
  public HttpServer(
      InetSocketAddress address, Function<String, Response> pages, Consumer<Throwable> onError)
      throws IOException {
    this(address, PAGE_LIMITS, request -> findPage(pages, request), Runnable::run, onError);
  }

  /**
   * Starts to answer all requests.
   *
   * @param executor runs the handler; the status is 503 if it rejects that
   * @param onError receives errors of the handler
   * @throws IOException if the address is not available
   */
  public HttpServer(
      InetSocketAddress address,
      Limits limits,
      Function<Request, Response> handler,
      Executor executor,
      Consumer<Throwable> onError)
      throws IOException {
    this.limits = limits;
    this.handler = handler;
    this.executor = executor;
    this.onError = onError;
    ChannelFuture bound =
        new ServerBootstrap()
            .group(thread)
            .channel(NioServerSocketChannel.class)
            .childHandler(
                new ChannelInitializer<Channel>() {
                  @Override
                  protected void initChannel(Channel channel) {
                    setUpConnection(channel);
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      stopThread();
      String reason =
          address.isUnresolved()
              ? "the host name is unknown"
              : String.valueOf(bound.cause().getMessage());
      throw new IOException(reason, bound.cause());
    }
    this.serverChannel = bound.channel();
  }

  private void setUpConnection(Channel channel) {
    if (connectionCount >= limits.connections() && !closeOldestIdleConnection()) {
      channel.close();
      return;
    }
    connectionCount++;
    idleConnections.add(channel);
    channel
        .closeFuture()
        .addListener(closed -> {
          connectionCount--;
          idleConnections.remove(channel);
        });
    closeAfter(channel, limits.connectionTime());
    channel
        .pipeline()
        .addLast(
            new HttpServerCodec(
                new HttpDecoderConfig()
                    .setMaxInitialLineLength(limits.lineLength())
                    .setMaxHeaderSize(limits.headersLength())
                    .setMaxChunkSize(MAX_CHUNK_LENGTH)
                    // Scripts end lines with LF alone. No second request can hide behind that.
                    .setStrictLineParsing(false)),
            new RequestHandler(closeAfter(channel, MAX_REQUEST_TIME)));
  }

  /** Makes room for a connection, and returns false if all others wait for their answers. */
  private boolean closeOldestIdleConnection() {
    if (idleConnections.isEmpty()) {
      return false;
    }
    Channel oldest = idleConnections.iterator().next();
    idleConnections.remove(oldest);
    oldest.close();
    return true;
  }

  private static ScheduledFuture<?> closeAfter(Channel channel, Duration time) {
    ScheduledFuture<?> timeout =
        channel.eventLoop().schedule(() -> channel.close(), time.toMillis(), TimeUnit.MILLISECONDS);
    channel.closeFuture().addListener(closed -> timeout.cancel(false));
    return timeout;
  }

  /** Answers the first request of a connection, and ignores all that follows. */
  private final class RequestHandler extends SimpleChannelInboundHandler<HttpObject> {
    private final ScheduledFuture<?> requestTimeout;
    private boolean isAnswered;

    RequestHandler(ScheduledFuture<?> requestTimeout) {
      this.requestTimeout = requestTimeout;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
      if (part instanceof HttpRequest request && !isAnswered) {
        isAnswered = true;
        idleConnections.remove(context.channel());
        requestTimeout.cancel(false);
        int port = ((InetSocketAddress) context.channel().localAddress()).getPort();
        respond(
            request,
            port,
            response ->
                context.writeAndFlush(encode(response)).addListener(ChannelFutureListener.CLOSE));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable brokenConnection) {
      context.close();
    }
  }

  private void respond(HttpRequest received, int port, Consumer<Response> send) {
    try {
      Request request = decode(received, port);
      executor.execute(() -> send.accept(handle(request)));
    } catch (IllegalArgumentException invalid) {
      send.accept(Response.ofText(400, "expected an HTTP request"));
    } catch (RejectedExecutionException busy) {
      send.accept(Response.ofText(503, "too many requests are pending"));
    }
  }

  private static Request decode(HttpRequest request, int port) {
    if (request.decoderResult().isFailure()) {
      throw new IllegalArgumentException(request.decoderResult().cause());
    }
    Matcher origin = ORIGIN.matcher(request.uri());
    boolean isFullUrl = origin.lookingAt();
    QueryStringDecoder target =
        new QueryStringDecoder(request.uri().substring(isFullUrl ? origin.end() : 0));
    Map<String, String> parameters = new HashMap<>();
    target.parameters().forEach((name, values) -> parameters.put(name, values.get(0)));
    Map<String, String> headers = new HashMap<>();
    for (Map.Entry<String, String> header : request.headers()) {
      headers.merge(
          header.getKey().toLowerCase(Locale.ROOT),
          header.getValue(),
          (one, other) -> one + "," + other);
    }
    if (isFullUrl) {
      headers.put("host", origin.group(1));
    }
    String path = target.rawPath().isEmpty() ? "/" : target.rawPath();
    HttpMethod method =
        request.method().equals(HttpMethod.HEAD) ? HttpMethod.GET : request.method();
    return new Request(port, method.name(), path, parameters, headers);
  }

  private Response handle(Request request) {
    try {
      return handler.apply(request);
    } catch (RuntimeException error) {
      onError.accept(error);
      return Response.ofText(500, "internal error, see the log of the server");
    }
  }

  /** OPTIONS gets the status of the page, because HAProxy checks with that method by default. */
  private static Response findPage(Function<String, Response> pages, Request request) {
    if (!Set.of("GET", "OPTIONS").contains(request.method())) {
      return Response.ofWrongMethod(request, "GET, HEAD, OPTIONS");
    }
    String path;
    try {
      path = new QueryStringDecoder(request.path()).path();
    } catch (IllegalArgumentException invalid) {
      return Response.ofText(400, "expected two hexadecimal digits after each % in the path");
    }
    return pages.apply(path);
  }

  private static FullHttpResponse encode(Response response) {
    byte[] body = response.text().getBytes(StandardCharsets.UTF_8);
    FullHttpResponse encoded =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            HttpResponseStatus.valueOf(response.status()),
            Unpooled.wrappedBuffer(body));
    encoded
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, response.contentType())
        .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
        .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
    response.headers().forEach(encoded.headers()::set);
    return encoded;
  }

  /** Returns the address at which this server listens, with the real port if 0 was configured. */
  public InetSocketAddress boundAddress() {
    return (InetSocketAddress) serverChannel.localAddress();
  }

  /** Closes all connections, and waits a few seconds until the port is free. */
  @Override
  public void close() {
    serverChannel.close().awaitUninterruptibly(5, TimeUnit.SECONDS);
    stopThread();
  }

  private void stopThread() {
    thread.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
  }
}
