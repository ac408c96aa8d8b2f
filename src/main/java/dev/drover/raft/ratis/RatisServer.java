package dev.drover.raft.ratis;

import dev.drover.format.DurableFiles;
import dev.drover.raft.RaftMember;
import dev.drover.raft.ReplicaDependencies;
import dev.drover.raft.engine.RaftNode;
import dev.drover.raft.log.LogFolder;
import dev.drover.raft.log.LogIdentity;
import dev.drover.raft.ratis.ReconnectingLoadBalancer.ReconnectingProvider;
import dev.drover.transport.tls.NettyProviders;
import dev.drover.transport.tls.TlsCredentials;
import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.util.BouncyCastleUtil;
import org.apache.ratis.util.ExitUtils;
import org.jspecify.annotations.Nullable;

/** Runs the Ratis server of this process, and sends requests to it. */
public final class RatisServer implements Closeable {
  /** This reference keeps the logger, and so its level, from being garbage-collected. */
  private static final Logger SHADED_LOGGER = Logger.getLogger("org.apache.ratis.thirdparty");

  static {
    // gRPC logs directly to the console, not through SLF4J
    SHADED_LOGGER.setLevel(Level.OFF);
    // Ratis must not end the process when the disk fails; the listener is notified instead
    ExitUtils.disableSystemExit();
    // Each pool of buffers then grows by 128 kB instead of several MB; most messages are tiny.
    System.getProperties()
        .putIfAbsent("org.apache.ratis.thirdparty.io.netty.allocator.maxOrder", "4");
    ReconnectingProvider.register();
    NettyProviders.useOnlyJdk(BouncyCastleUtil.class);
  }

  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong lastCallId = new AtomicLong();
  private final RaftProperties properties;
  private final RaftServer server;
  private final RaftNode.Listener listener;
  private final PeerAddressUpdater addressUpdater;
  private final List<String> missingListenAddresses;

  /** Opens one group, and listens for the other members. */
  public RatisServer(
      ReplicaDependencies replicaDependencies,
      TlsCredentials credentials,
      LogFolder logFolder,
      LogFolder.LogOrigin origin,
      RaftNode.Listener listener,
      Supplier<RatisStateMachine> stateMachineFactory)
      throws IOException {
    ListenAddresses listenAddresses = ListenAddresses.of(replicaDependencies);
    if (listenAddresses.available().isEmpty()) {
      throw new BindException(listenFailureMessage(listenAddresses.unavailable()));
    }
    this.listener = listener;
    missingListenAddresses = listenAddresses.unavailable();
    addressUpdater = new PeerAddressUpdater(replicaDependencies);
    addressUpdater.registerLinks();
    properties = RatisProperties.of(replicaDependencies, logFolder, listenAddresses);
    Parameters parameters = RatisTls.of(credentials, replicaDependencies.isListed());
    parameters.put(ElectionGuard.LISTENER_KEY, listener, RaftNode.Listener.class);
    server =
        RaftServer.newBuilder()
            .setServerId(RatisConversions.toPeerId(replicaDependencies.self()))
            .setProperties(properties)
            .setParameters(
                listenAddresses.configure(
                    parameters,
                    new VoteSyncInterceptor(logFolder.groupsFolder(), DurableFiles::syncFolder)))
            .setStateMachineRegistry(group -> stateMachineFactory.get())
            .setGroup(RatisConversions.toGroup(origin.logIdentity().id(), origin.initialMembers()))
            .setOption(StartupOption.RECOVER)
            .build();
    try {
      server.start();
      CandidateTimeout.install(division(origin.logIdentity()), listener);
      CandidateTimeout.includeFirstElection(division(origin.logIdentity()));
      updateAddresses();
    } catch (ExitUtils.ExitException e) {
      server.close();
      BindException failure =
          new BindException(
              listenFailureMessage(
                  List.of(
                      replicaDependencies.self().host()
                          + ":"
                          + replicaDependencies.self().port())));
      failure.initCause(e);
      throw failure;
    } catch (IOException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private static String listenFailureMessage(List<String> addresses) {
    return "replication cannot listen at `%s`%nhint: check whether another process uses this address"
        .formatted(String.join("`, `", addresses));
  }

  /** Returns own addresses at which this member does not listen, as {@code HOST:PORT}. */
  public List<String> missingListenAddresses() {
    return missingListenAddresses;
  }

  /**
   * Closes the connections to a member, and fails their pending calls. New connections are opened
   * when there is something to send.
   */
  public void reconnect(RaftMember member) {
    // Ratis waits 3 s for calls to end, although these never do. An interrupted thread does not
    // wait.
    Thread.currentThread().interrupt();
    try {
      server
          .getServerRpc()
          .handleException(
              RatisConversions.toPeerId(member),
              new IOException("the member does not respond"),
              true);
    } finally {
      Thread.interrupted();
    }
  }

  /** Uses the present addresses of all members. */
  void updateAddresses() {
    addressUpdater.update(ElectionGuard.unwrap(server.getServerRpc()), this::reconnect);
  }

  public RatisGroupView group(LogIdentity logIdentity) throws IOException {
    return new RatisGroupView(logIdentity, division(logIdentity));
  }

  private RaftServer.Division division(LogIdentity logIdentity) throws IOException {
    return server.getDivision(RatisConversions.toGroup(logIdentity.id()));
  }

  /** Closes a group, and keeps its files. */
  public void closeGroup(RatisGroupView group) throws IOException {
    throwIfFailed(
        server.groupManagement(
            GroupManagementRequest.newRemove(
                clientId, server.getId(), nextCallId(), group.id(), false, false)));
  }

  /** Opens a group with this member alone, which leads at once. */
  public RatisGroupView addSingleMemberGroup(LogFolder.LogOrigin origin) throws IOException {
    RatisProperties.electImmediately(properties);
    throwIfFailed(
        server.groupManagement(
            GroupManagementRequest.newAdd(
                clientId,
                server.getId(),
                nextCallId(),
                RatisConversions.toGroup(origin.logIdentity().id(), origin.initialMembers()),
                false)));
    CandidateTimeout.install(division(origin.logIdentity()), listener);
    return group(origin.logIdentity());
  }

  public long nextCallId() {
    return lastCallId.incrementAndGet();
  }

  public CompletableFuture<RaftClientReply> append(RatisGroupView group, long callId, byte[] entry)
      throws IOException {
    return server.submitClientRequestAsync(
        RaftClientRequest.newBuilder()
            .setClientId(clientId)
            .setServerId(server.getId())
            .setGroupId(group.id())
            .setCallId(callId)
            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
            .setType(RaftClientRequest.writeRequestType())
            .build());
  }

  /** Changes the members, and waits until that is committed. */
  public void setMembers(RatisGroupView group, List<RaftMember> voters) throws IOException {
    updateAddresses();
    throwIfFailed(
        server.setConfiguration(
            new SetConfigurationRequest(
                clientId,
                server.getId(),
                group.id(),
                nextCallId(),
                voters.stream().map(RatisConversions::toPeer).toList())));
  }

  /** Waits until the new leader leads. Without one, this member only steps down. */
  public void transferLeadership(
      RatisGroupView group, @Nullable RaftMember newLeader, long timeoutMillis) throws IOException {
    RaftPeerId newLeaderId = newLeader == null ? null : RatisConversions.toPeerId(newLeader);
    throwIfFailed(
        server.transferLeadership(
            new TransferLeadershipRequest(
                clientId, server.getId(), group.id(), nextCallId(), newLeaderId, timeoutMillis)));
  }

  private static void throwIfFailed(RaftClientReply reply) throws IOException {
    if (!reply.isSuccess()) {
      throw new IOException(String.valueOf(reply.getException()), reply.getException());
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }

  /**
   * The addresses at which replication can listen. If a network card is missing, the others are
   * used.
   *
   * @param available addresses at which this member listens
   * @param unavailable addresses that this machine lacks or another process uses, as {@code
   *     HOST:PORT}
   */
  record ListenAddresses(List<InetSocketAddress> available, List<String> unavailable) {
    static ListenAddresses of(ReplicaDependencies replicaDependencies) {
      RaftMember self = replicaDependencies.self();
      Set<String> hosts = new LinkedHashSet<>(List.of(self.host()));
      hosts.addAll(replicaDependencies.additionalHosts(self));
      List<InetSocketAddress> available = new ArrayList<>();
      List<String> unavailable = new ArrayList<>();
      for (String host : hosts) {
        InetSocketAddress address = new InetSocketAddress(host, self.port());
        // Ratis reports the reason if the only address is unavailable
        if (hosts.size() == 1 || canListen(address)) {
          available.add(address);
        } else {
          unavailable.add(host + ":" + self.port());
        }
      }
      return new ListenAddresses(List.copyOf(available), List.copyOf(unavailable));
    }

    /** Sets the interceptors, and all addresses except the first, which is a Ratis property. */
    Parameters configure(Parameters parameters, VoteSyncInterceptor voteSync) {
      GrpcServices.Customizer authorization = GrpcConfigKeys.Server.servicesCustomizer(parameters);
      GrpcConfigKeys.Server.setServicesCustomizer(
          parameters,
          (server, services) -> {
            available.stream().skip(1).forEach(server::addListenAddress);
            // the interceptor added last runs first, so that authorization comes before the vote
            server.intercept(voteSync);
            return authorization.customize(server, services);
          });
      return parameters;
    }

    private static boolean canListen(InetSocketAddress address) {
      try (ServerSocket probe = new ServerSocket()) {
        probe.bind(address);
        return true;
      } catch (IOException e) {
        return false;
      }
    }
  }
}
