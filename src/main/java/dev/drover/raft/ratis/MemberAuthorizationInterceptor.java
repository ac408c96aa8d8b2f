package dev.drover.raft.ratis;

import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.pki.CertificateIssuer;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;

/**
 * Rejects gRPC calls that do not come from another listed member of this cluster. A member can send
 * requests only in its own name.
 *
 * <p>Only the service for members is available. This process itself appends entries and changes the
 * members, so the services of Ratis for clients and administrators stay closed.
 */
final class MemberAuthorizationInterceptor implements ServerInterceptor, GrpcServices.Customizer {
  /** The service for votes, log entries and snapshots. */
  private static final String MEMBER_SERVICE = "ratis.grpc.RaftServerProtocolService";

  private static final Set<PeerRole> MEMBER_ROLES = EnumSet.of(PeerRole.MEMBER, PeerRole.WITNESS);

  private static final String NOT_A_MEMBER = "not a member of this cluster";

  private final PeerIdentity self;
  private final BiPredicate<PeerIdentity, Instant> isListed;

  /**
   * Creates the interceptor of one member.
   *
   * @param isListed whether a peer is a member now
   */
  MemberAuthorizationInterceptor(
      X509Certificate ownCertificate, BiPredicate<PeerIdentity, Instant> isListed) {
    this.isListed = isListed;
    this.self = memberIdentity(ownCertificate);
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder server, EnumSet<GrpcServices.Type> services) {
    return RatisProperties.limitConnections(server).intercept(this);
  }

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!MEMBER_SERVICE.equals(call.getMethodDescriptor().getServiceName())) {
      return reject(call, "this service is not available");
    }
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    PeerIdentity peer;
    Instant certificateTime;
    try {
      if (session == null) {
        return reject(call, NOT_A_MEMBER);
      }
      peer = PeerIdentity.ofRemote(session);
      certificateTime =
          CertificateIssuer.creationTime((X509Certificate) session.getPeerCertificates()[0]);
    } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
      return reject(call, NOT_A_MEMBER);
    }
    BooleanSupplier isMember = () -> isMember(peer, certificateTime);
    return isMember.getAsBoolean()
        ? new VerifiedCall<>(call, next.startCall(call, headers), peer.name(), isMember)
        : reject(call, NOT_A_MEMBER);
  }

  private boolean isMember(PeerIdentity peer, Instant certificateTime) {
    return MEMBER_ROLES.contains(peer.role())
        && peer.cluster().equals(self.cluster())
        && !peer.equals(self)
        && isListed.test(peer, certificateTime);
  }

  /**
   * Forwards the requests of one call, and ends the call at the first request in another member's
   * name.
   */
  private static final class VerifiedCall<Q, R> extends SimpleForwardingServerCallListener<Q> {
    private final ServerCall<Q, R> call;
    private final String sender;
    private final BooleanSupplier isMember;
    private boolean isRejected;

    private VerifiedCall(
        ServerCall<Q, R> call,
        ServerCall.Listener<Q> next,
        String sender,
        BooleanSupplier isMember) {
      super(next);
      this.call = call;
      this.sender = sender;
      this.isMember = isMember;
    }

    @Override
    public void onMessage(Q message) {
      String claimedSender = readClaimedSender(message);
      if (isRejected) {
        return;
      }
      if (!isMember.getAsBoolean()) {
        // A stream can outlast the membership of its sender.
        isRejected = true;
        call.close(Status.PERMISSION_DENIED.withDescription(NOT_A_MEMBER), new Metadata());
        return;
      }
      if (sender.equals(claimedSender)) {
        super.onMessage(message);
        return;
      }
      isRejected = true;
      call.close(
          Status.PERMISSION_DENIED.withDescription(
              "`" + sender + "` sent a request in the name of `" + claimedSender + "`"),
          new Metadata());
    }

    @Override
    public void onHalfClose() {
      if (!isRejected) {
        super.onHalfClose();
      }
    }
  }

  /**
   * Returns the member that a request claims to come from. The result is empty for an unknown type
   * of request.
   */
  private static String readClaimedSender(Object message) {
    return headerOf(message).getRequestorId().toStringUtf8();
  }

  private static RaftRpcRequestProto headerOf(Object message) {
    if (message instanceof AppendEntriesRequestProto append) {
      return append.getServerRequest();
    }
    if (message instanceof RequestVoteRequestProto vote) {
      return vote.getServerRequest();
    }
    if (message instanceof InstallSnapshotRequestProto snapshot) {
      return snapshot.getServerRequest();
    }
    if (message instanceof StartLeaderElectionRequestProto election) {
      return election.getServerRequest();
    }
    if (message instanceof ReadIndexRequestProto read) {
      return read.getServerRequest();
    }
    return RaftRpcRequestProto.getDefaultInstance();
  }

  private static <Q, R> ServerCall.Listener<Q> reject(ServerCall<Q, R> call, String reason) {
    call.close(Status.PERMISSION_DENIED.withDescription(reason), new Metadata());
    return new ServerCall.Listener<>() {};
  }

  private static PeerIdentity memberIdentity(X509Certificate ownCertificate) {
    try {
      PeerIdentity identity = PeerIdentity.of(ownCertificate);
      if (MEMBER_ROLES.contains(identity.role())) {
        return identity;
      }
    } catch (CertificateParsingException e) {
      // reported below, like the identity of a worker node
    }
    throw new IllegalArgumentException(
        "the certificate of `%s`: expected one of a member or witness"
            .formatted(ownCertificate.getSubjectX500Principal()));
  }
}
