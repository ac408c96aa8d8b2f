package dev.drover.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.raft.ChangeSignal;
import dev.drover.raft.FakeChannel;
import dev.drover.raft.RaftMember;
import dev.drover.raft.ratis.ReconnectingLoadBalancer.ReconnectingProvider;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReconnectingLoadBalancerTest {
  /** With the default delays of gRPC, this number of attempts would take at least 21 s. */
  private static final int ATTEMPTS = 7;

  @Test
  void reconnectsSoonAfterLongOutage() throws Exception {
    ReconnectingProvider.register();
    InetAddress loopback = InetAddress.getLoopbackAddress();
    ManagedChannel channel;
    int port;
    long start = System.nanoTime();
    try (ServerSocket member = new ServerSocket(0, 1, loopback)) {
      port = member.getLocalPort();
      channel = NettyChannelBuilder.forTarget("127.0.0.1:" + port).usePlaintext().build();
      channel.getState(true);
      for (int i = 0; i < ATTEMPTS; i++) {
        member.accept().close();
      }
    }
    assertTrue(millisSince(start) < 15_000, "called often: " + millisSince(start) + " ms");
    assertEquals(Status.Code.UNAVAILABLE, requestVote(channel), "the member is stopped");

    long restart = System.nanoTime();
    Server server = NettyServerBuilder.forAddress(new InetSocketAddress(loopback, port)).build();
    server.start();
    ChangeSignal change = new ChangeSignal();
    change.await("an answer", () -> requestVote(channel) == Status.Code.UNIMPLEMENTED);
    assertTrue(millisSince(restart) < 5_000, "reached soon: " + millisSince(restart) + " ms");
    channel.shutdownNow();
    server.shutdownNow();
  }

  @Test
  void switchesFromUnresponsiveLink() throws Exception {
    ReconnectingProvider.register();
    InetAddress second = InetAddress.getByName("127.0.1.1");
    try (ServerSocket unresponsive = new ServerSocket(0, 9, InetAddress.getByName("127.0.0.1"))) {
      int port = unresponsive.getLocalPort();
      MemberAddresses.register(
          new RaftMember("b", "127.0.0.1", port, false),
          List.of("127.0.1.1"),
          InetSocketAddress::new);
      Server server = NettyServerBuilder.forAddress(new InetSocketAddress(second, port)).build();
      server.start();
      ManagedChannel channel =
          NettyChannelBuilder.forTarget("127.0.0.1:" + port).usePlaintext().build();
      ChangeSignal change = new ChangeSignal();
      change.await("an answer", () -> requestVote(channel) == Status.Code.UNIMPLEMENTED);
      channel.shutdownNow();
      server.shutdownNow();
    }
  }

  /** Only the last host is ever found, and only after the first attempt has failed. */
  @ParameterizedTest
  @ValueSource(strings = {"b_hb.invalid", "b-0.invalid b-1.invalid"})
  void connectsOnceAHostNameIsFound(String names) throws Exception {
    ReconnectingProvider.register();
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0)).build().start();
    List<String> hosts = List.of(names.split(" ", -1));
    AtomicBoolean isKnown = new AtomicBoolean();
    MemberAddresses.register(
        new RaftMember("b", hosts.get(0), server.getPort(), false),
        hosts.subList(1, hosts.size()),
        (host, port) ->
            isKnown.get() && names.endsWith(host)
                ? new InetSocketAddress("127.0.0.1", port)
                : InetSocketAddress.createUnresolved(host, port));
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(hosts.get(0) + ":" + server.getPort()).usePlaintext().build();
    try {
      assertEquals(Status.Code.UNAVAILABLE, requestVote(channel));
      isKnown.set(true);
      new ChangeSignal()
          .await("an answer", () -> requestVote(channel) == Status.Code.UNIMPLEMENTED);
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }

  @Test
  void ignoresReplacedBalancer() {
    try (FakeChannel exchange = new FakeChannel()) {
      exchange.reportState(0, ConnectivityState.CONNECTING);
      exchange.reportState(0, ConnectivityState.TRANSIENT_FAILURE);
      exchange.awaitBalancers(2);
      exchange.reportState(1, ConnectivityState.READY);
      exchange.reportState(0, ConnectivityState.IDLE);
      assertEquals(
          List.of(
              ConnectivityState.CONNECTING,
              ConnectivityState.TRANSIENT_FAILURE,
              ConnectivityState.READY),
          exchange.reportedStates);
    }
  }

  @Test
  void replacesBalancerOnlyIfConnectingTakesTooLong() {
    try (FakeChannel exchange = new FakeChannel()) {
      exchange.reportState(0, ConnectivityState.CONNECTING);
      exchange.awaitBalancers(2);
      exchange.reportState(1, ConnectivityState.CONNECTING);
      exchange.reportState(1, ConnectivityState.READY);
      exchange.reportState(1, ConnectivityState.IDLE);
      exchange.reportState(1, ConnectivityState.CONNECTING);
      exchange.awaitBalancers(3);
    }
  }

  private static long millisSince(long nanos) {
    return (System.nanoTime() - nanos) / 1_000_000;
  }

  private static Status.Code requestVote(ManagedChannel channel) {
    return assertThrows(
            StatusRuntimeException.class,
            () ->
                RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                    .requestVote(RequestVoteRequestProto.getDefaultInstance()))
        .getStatus()
        .getCode();
  }
}
