package dev.drover.raft.ratis;

import dev.drover.raft.log.RatisLogFiles;
import dev.drover.raft.log.VoteFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Syncs a vote to disk before the response is sent.
 *
 * <p>Ratis writes the vote to a new file and renames it, but does not sync the directory. After a
 * power failure the member could vote a second time in the same term. A pre-vote stores nothing,
 * and so does not wait for the disk.
 */
final class VoteSyncInterceptor implements ServerInterceptor {
  private static final String VOTE_METHOD = "requestVote";

  private final Path groupsFolder;
  private final FolderSync folderSync;

  /** Syncs a directory. Tests replace it. */
  @FunctionalInterface
  interface FolderSync {
    void sync(Path folder) throws IOException;
  }

  /** Creates the interceptor for the votes of all groups in a directory. */
  VoteSyncInterceptor(Path groupsFolder, FolderSync folderSync) {
    this.groupsFolder = groupsFolder;
    this.folderSync = folderSync;
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!VOTE_METHOD.equals(call.getMethodDescriptor().getBareMethodName())) {
      return next.startCall(call, headers);
    }
    AtomicBoolean isPreVote = new AtomicBoolean();
    ServerCall.Listener<Q> listener =
        next.startCall(
            new SimpleForwardingServerCall<Q, R>(call) {
              private boolean failed;

              @Override
              public void sendMessage(R reply) {
                try {
                  if (!isPreVote.get()) {
                    syncVotes();
                  }
                  super.sendMessage(reply);
                } catch (IOException e) {
                  // a vote that is not sent does not count
                  failed = true;
                  super.close(
                      Status.INTERNAL.withDescription("the vote could not be written to disk"),
                      new Metadata());
                }
              }

              @Override
              public void close(Status status, Metadata trailers) {
                if (!failed) {
                  super.close(status, trailers);
                }
              }
            },
            headers);
    return new SimpleForwardingServerCallListener<Q>(listener) {
      @Override
      public void onMessage(Q request) {
        isPreVote.set(request instanceof RequestVoteRequestProto vote && vote.getPreVote());
        super.onMessage(request);
      }
    };
  }

  private void syncVotes() throws IOException {
    try (DirectoryStream<Path> groups = Files.newDirectoryStream(groupsFolder)) {
      for (Path group : groups) {
        Path currentFolder = new RatisLogFiles(group).currentFolder();
        if (Files.isDirectory(currentFolder)) {
          new VoteFile(new RatisLogFiles(group)).keep();
          folderSync.sync(currentFolder);
        }
      }
    }
  }
}
