package dev.drover.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoteSyncInterceptorTest {
  private final List<String> steps = new ArrayList<>();

  @TempDir Path groupsFolder;

  @BeforeEach
  void createGroupFolder() throws IOException {
    Files.createDirectories(groupsFolder.resolve("group/current"));
    Files.createDirectories(groupsFolder.resolve("draft"));
  }

  private <Q, R> void sendReply(
      VoteSyncInterceptor voteSync, MethodDescriptor<Q, R> method, Q request, R reply) {
    ServerCall<Q, R> call =
        new ServerCall<>() {
          @Override
          public void request(int messages) {
            // not needed here
          }

          @Override
          public void sendHeaders(Metadata headers) {
            // not needed here
          }

          @Override
          public void sendMessage(R message) {
            steps.add("sent");
          }

          @Override
          public void close(Status status, Metadata trailers) {
            steps.add("closed " + status.getCode());
          }

          @Override
          public boolean isCancelled() {
            return false;
          }

          @Override
          public MethodDescriptor<Q, R> getMethodDescriptor() {
            return method;
          }
        };
    voteSync
        .interceptCall(
            call,
            new Metadata(),
            (wrapped, headers) ->
                new ServerCall.Listener<Q>() {
                  @Override
                  public void onMessage(Q received) {
                    wrapped.sendMessage(reply);
                    wrapped.close(Status.OK, new Metadata());
                  }
                })
        .onMessage(request);
  }

  private void recordSync(Path folder) {
    steps.add("forced " + groupsFolder.relativize(folder));
  }

  @Test
  void syncsVoteBeforeSendingIt() {
    sendReply(
        new VoteSyncInterceptor(groupsFolder, this::recordSync),
        RaftServerProtocolServiceGrpc.getRequestVoteMethod(),
        RequestVoteRequestProto.getDefaultInstance(),
        RequestVoteReplyProto.getDefaultInstance());
    assertEquals(List.of("forced group/current", "sent", "closed OK"), steps);
  }

  @Test
  void sendsNoVoteIfSyncFails() {
    sendReply(
        new VoteSyncInterceptor(
            groupsFolder,
            folder -> {
              throw new IOException("no space");
            }),
        RaftServerProtocolServiceGrpc.getRequestVoteMethod(),
        RequestVoteRequestProto.getDefaultInstance(),
        RequestVoteReplyProto.getDefaultInstance());
    assertEquals(List.of("closed INTERNAL"), steps);
  }

  @Test
  void sendsAppendRepliesWithoutSync() {
    sendReply(
        new VoteSyncInterceptor(groupsFolder, this::recordSync),
        RaftServerProtocolServiceGrpc.getAppendEntriesMethod(),
        AppendEntriesRequestProto.getDefaultInstance(),
        AppendEntriesReplyProto.getDefaultInstance());
    assertEquals(List.of("sent", "closed OK"), steps);
  }

  @Test
  void answersPreVoteWithoutSync() {
    sendReply(
        new VoteSyncInterceptor(groupsFolder, this::recordSync),
        RaftServerProtocolServiceGrpc.getRequestVoteMethod(),
        RequestVoteRequestProto.newBuilder().setPreVote(true).build(),
        RequestVoteReplyProto.getDefaultInstance());

    assertEquals(List.of("sent", "closed OK"), steps);
  }
}
