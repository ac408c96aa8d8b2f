package dev.drover.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.drover.transport.peer.SiteConfiguration;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.GroupListRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.grpc.AdminProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.MetadataUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/** A gRPC client that sends valid and invalid requests to a member, with any certificate. */
public record RaftRpcClient(ManagedChannel channel) implements AutoCloseable {
  public static RaftRpcClient withCertificate(RaftMember member, SiteConfiguration.TlsFiles keys)
      throws Exception {
    return connect(
        member,
        clientTls(keys.authority()).keyManager(keys.certificate().toFile(), keys.key().toFile()));
  }

  public static RaftRpcClient withoutCertificate(RaftMember member, Path authority)
      throws Exception {
    return connect(member, clientTls(authority));
  }

  public static RaftRpcClient withoutTls(RaftMember member) {
    return new RaftRpcClient(
        NettyChannelBuilder.forAddress(member.host(), member.port()).usePlaintext().build());
  }

  private static SslContextBuilder clientTls(Path authority) {
    return GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
        .trustManager(authority.toFile());
  }

  private static RaftRpcClient connect(RaftMember member, SslContextBuilder tls) throws Exception {
    return new RaftRpcClient(
        NettyChannelBuilder.forAddress(member.host(), member.port())
            .sslContext(tls.build())
            .build());
  }

  private interface BlockingCall {
    void run();
  }

  private static Status statusOf(BlockingCall call) {
    try {
      call.run();
      return Status.OK;
    } catch (StatusRuntimeException end) {
      return end.getStatus();
    }
  }

  private static RaftRpcRequestProto requestHeader(String name) {
    return RaftRpcRequestProto.newBuilder()
        .setRequestorId(ByteString.copyFrom(name, UTF_8))
        .build();
  }

  public Status requestVote(String from) {
    RequestVoteRequestProto vote =
        RequestVoteRequestProto.newBuilder().setServerRequest(requestHeader(from)).build();
    return statusOf(() -> RaftServerProtocolServiceGrpc.newBlockingStub(channel).requestVote(vote));
  }

  /** Requests a vote with this number of metadata bytes. */
  public Status requestVoteWithMetadata(int bytes) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of("x", Metadata.ASCII_STRING_MARSHALLER), "y".repeat(bytes));
    return statusOf(() ->
        RaftServerProtocolServiceGrpc.newBlockingStub(channel)
            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
            .requestVote(RequestVoteRequestProto.getDefaultInstance()));
  }

  public Status startElection(String from) {
    StartLeaderElectionRequestProto request =
        StartLeaderElectionRequestProto.newBuilder().setServerRequest(requestHeader(from)).build();
    return statusOf(
        () -> RaftServerProtocolServiceGrpc.newBlockingStub(channel).startLeaderElection(request));
  }

  public Status listGroups() {
    return statusOf(() ->
        AdminProtocolServiceGrpc.newBlockingStub(channel)
            .groupList(GroupListRequestProto.getDefaultInstance()));
  }

  /** Requests a vote with bytes that need not be a valid request. */
  public Status requestVoteWithBytes(byte[] request) {
    MethodDescriptor<byte[], byte[]> method =
        MethodDescriptor.<byte[], byte[]>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName(
                RaftServerProtocolServiceGrpc.getRequestVoteMethod().getFullMethodName())
            .setRequestMarshaller(new ByteMarshaller())
            .setResponseMarshaller(new ByteMarshaller())
            .build();
    return statusOf(
        () -> ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request));
  }

  /** Returns a vote request without its last byte. */
  public static byte[] truncatedVoteRequest() {
    byte[] whole =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(requestHeader("b"))
            .build()
            .toByteArray();
    return Arrays.copyOf(whole, whole.length - 1);
  }

  /** Creates an append of one entry. */
  public static AppendEntriesRequestProto createAppend(String from, int bytes) {
    StateMachineLogEntryProto data =
        StateMachineLogEntryProto.newBuilder()
            .setLogData(ByteString.copyFrom(new byte[bytes]))
            .build();
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(requestHeader(from))
        .addEntries(LogEntryProto.newBuilder().setStateMachineLogEntry(data))
        .build();
  }

  /** Sends appends in one call, and returns how the call ends. */
  public Status sendAppends(AppendEntriesRequestProto... appends) throws Exception {
    ReplyCollector<AppendEntriesReplyProto> replies = new ReplyCollector<>();
    StreamObserver<AppendEntriesRequestProto> requests =
        RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(replies);
    for (AppendEntriesRequestProto append : appends) {
      requests.onNext(append);
    }
    return replies.status.get(30, SECONDS);
  }

  public Status installSnapshot(String from) throws Exception {
    ReplyCollector<InstallSnapshotReplyProto> replies = new ReplyCollector<>();
    RaftServerProtocolServiceGrpc.newStub(channel)
        .installSnapshot(replies)
        .onNext(
            InstallSnapshotRequestProto.newBuilder().setServerRequest(requestHeader(from)).build());
    return replies.status.get(30, SECONDS);
  }

  /** Creates an append of an earlier term. */
  public static AppendEntriesRequestProto oldAppend(String from, String to, UUID group) {
    return AppendEntriesRequestProto.newBuilder()
        .setServerRequest(
            requestHeader(from).toBuilder()
                .setReplyId(ByteString.copyFrom(to, UTF_8))
                .setRaftGroupId(
                    RaftGroupIdProto.newBuilder().setId(RaftGroupId.valueOf(group).toByteString())))
        .setLeaderTerm(0)
        .build();
  }

  /** Sends an append twice, and returns both results. */
  public List<String> sendTwice(AppendEntriesRequestProto old) throws Exception {
    ReplyCollector<AppendEntriesReplyProto> replies = new ReplyCollector<>();
    StreamObserver<AppendEntriesRequestProto> requests =
        RaftServerProtocolServiceGrpc.newStub(channel).appendEntries(replies);
    requests.onNext(old);
    requests.onNext(old);
    requests.onCompleted();
    replies.status.get(30, SECONDS);
    return replies.replies.stream().map(reply -> reply.getResult().name()).toList();
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  private static final class ReplyCollector<R> implements StreamObserver<R> {
    private final List<R> replies = new ArrayList<>();
    private final CompletableFuture<Status> status = new CompletableFuture<>();

    @Override
    public void onNext(R reply) {
      replies.add(reply);
    }

    @Override
    public void onError(Throwable failure) {
      status.complete(Status.fromThrowable(failure));
    }

    @Override
    public void onCompleted() {
      status.complete(Status.OK);
    }
  }

  private static final class ByteMarshaller implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] value) {
      return new ByteArrayInputStream(value);
    }

    @Override
    public byte[] parse(InputStream stream) {
      return new byte[0];
    }
  }
}
