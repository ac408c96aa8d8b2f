package dev.drover.raft.ratis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerProvider;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerRegistry;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.SynchronizationContext.ScheduledHandle;
import org.apache.ratis.thirdparty.io.grpc.util.ForwardingLoadBalancerHelper;
import org.jspecify.annotations.Nullable;

/**
 * Reconnects to an unreachable member at a fixed interval, without an end. If the member has
 * several links, each attempt uses the next one.
 *
 * <p>By default, gRPC waits up to two minutes between attempts, and fails every request in between.
 * Ratis resets this delay only for a leader's appends. Without a leader, members could not ask a
 * member for its vote that was reachable again.
 *
 * <p>Another load balancer opens the connection. After a failure it is replaced by a new one,
 * because only that resets the delay of gRPC. The old one may still report states, which are
 * ignored. While there is no connection, requests fail at once, so that an election does not wait
 * for an unreachable member (gRPC proposal A62).
 *
 * <p>All methods run in the synchronization context of the channel, one at a time.
 */
public final class ReconnectingLoadBalancer extends LoadBalancer {
  /**
   * Limits an attempt to this number of retry intervals. The operating system repeats a connection
   * request after ever longer pauses (RFC 6298), so a new attempt reaches a returning member
   * sooner.
   */
  private static final int CONNECT_TIMEOUT_FACTOR = 10;

  /** The limit if there is another link to try. */
  private static final int MULTI_LINK_CONNECT_TIMEOUT_FACTOR = 2;

  private final Helper helper;
  private final LoadBalancerProvider defaultProvider;
  private final Duration retryInterval;
  private LoadBalancer currentBalancer;
  private @Nullable ResolvedAddresses resolvedAddresses;
  private @Nullable ScheduledHandle scheduledReconnect;
  private BalancerHelper currentHelper = new BalancerHelper();
  private @Nullable MemberAddresses memberAddresses;
  private int addressIndex;
  private boolean hasFailed;
  private boolean isReady;

  /**
   * Creates a load balancer for one channel.
   *
   * @param defaultProvider creates the load balancers that open the connection
   * @param retryInterval time from a failure to the next attempt
   */
  public ReconnectingLoadBalancer(
      Helper helper, LoadBalancerProvider defaultProvider, Duration retryInterval) {
    this.helper = helper;
    this.defaultProvider = defaultProvider;
    this.retryInterval = retryInterval;
    this.currentBalancer = defaultProvider.newLoadBalancer(currentHelper);
  }

  @Override
  public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
    resolvedAddresses = resolved;
    memberAddresses = MemberAddresses.of(helper.getAuthority());
    if (memberAddresses != null) {
      addressIndex = memberAddresses.preferredIndex();
    }
    return currentBalancer.acceptResolvedAddresses(selectAddress(resolved));
  }

  /**
   * Selects one of several links. The default load balancer would stay with the first one while it
   * does not respond.
   */
  private ResolvedAddresses selectAddress(ResolvedAddresses resolved) {
    return memberAddresses == null
        ? resolved
        : resolved.toBuilder()
            .setAddresses(List.of(new EquivalentAddressGroup(memberAddresses.get(addressIndex))))
            .build();
  }

  @Override
  public void handleNameResolutionError(Status error) {
    currentBalancer.handleNameResolutionError(error);
  }

  @Override
  public void requestConnection() {
    currentBalancer.requestConnection();
  }

  @Override
  public void shutdown() {
    cancelReconnect();
    currentBalancer.shutdown();
  }

  private void scheduleReconnect(Duration delay) {
    cancelReconnect();
    scheduledReconnect =
        helper
            .getSynchronizationContext()
            .schedule(
                this::reconnect,
                delay.toMillis(),
                TimeUnit.MILLISECONDS,
                helper.getScheduledExecutorService());
  }

  private void cancelReconnect() {
    if (scheduledReconnect != null) {
      scheduledReconnect.cancel();
      scheduledReconnect = null;
    }
  }

  private void reconnect() {
    scheduledReconnect = null;
    if (isReady) {
      // the cancelled task had already started
      return;
    }
    ResolvedAddresses addresses = resolvedAddresses;
    if (addresses == null) {
      // the host name was not found, and gRPC would retry that ever more seldom, too
      helper.refreshNameResolution();
      return;
    }
    LoadBalancer previousBalancer = currentBalancer;
    currentHelper = new BalancerHelper();
    currentBalancer = defaultProvider.newLoadBalancer(currentHelper);
    previousBalancer.shutdown();
    addressIndex++;
    currentBalancer.acceptResolvedAddresses(selectAddress(addresses));
  }

  /** Receives the states that one load balancer reports. */
  private final class BalancerHelper extends ForwardingLoadBalancerHelper {
    @Override
    protected Helper delegate() {
      return helper;
    }

    @Override
    public void updateBalancingState(ConnectivityState state, SubchannelPicker picker) {
      if (currentHelper != this) {
        // this load balancer was replaced, and its picker has no connection
        return;
      }
      isReady = state == ConnectivityState.READY;
      switch (state) {
        case READY -> {
          hasFailed = false;
          cancelReconnect();
          if (memberAddresses != null) {
            memberAddresses.prefer(addressIndex);
          }
        }
        case TRANSIENT_FAILURE -> {
          hasFailed = true;
          scheduleReconnect(retryInterval);
        }
        case CONNECTING -> {
          if (scheduledReconnect == null) {
            scheduleReconnect(
                retryInterval.multipliedBy(
                    memberAddresses == null || !memberAddresses.hasSeveralLinks()
                        ? CONNECT_TIMEOUT_FACTOR
                        : MULTI_LINK_CONNECT_TIMEOUT_FACTOR));
          }
        }
        default -> {
          if (hasFailed) {
            scheduleReconnect(retryInterval);
          } else {
            cancelReconnect();
          }
        }
      }
      if (!hasFailed || state == ConnectivityState.TRANSIENT_FAILURE) {
        helper.updateBalancingState(state, picker);
      }
    }
  }

  /**
   * Replaces the default load balancer in the channels of Ratis, which has no property for it. The
   * registry belongs to the copy of gRPC that only Ratis uses.
   */
  static final class ReconnectingProvider extends LoadBalancerProvider {
    /** The default policy of gRPC, which connects to the first address that answers. */
    private static final String POLICY = "pick_first";

    /** The interval of a leader's retries, see {@link RatisProperties}. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final LoadBalancerProvider defaultProvider;

    private ReconnectingProvider(LoadBalancerProvider defaultProvider) {
      this.defaultProvider = defaultProvider;
    }

    /** Replaces the default load balancer and name resolver in all channels from now on. */
    static synchronized void register() {
      LoadBalancerRegistry registry = LoadBalancerRegistry.getDefaultRegistry();
      @Nullable LoadBalancerProvider defaultProvider = registry.getProvider(POLICY);
      if (defaultProvider == null) {
        throw new IllegalStateException("gRPC has no load balancer `" + POLICY + "`");
      }
      if (!(defaultProvider instanceof ReconnectingProvider)) {
        registry.register(new ReconnectingProvider(defaultProvider));
        NameResolverRegistry.getDefaultRegistry().register(new MemberNameResolverProvider());
      }
    }

    @Override
    public boolean isAvailable() {
      return true;
    }

    @Override
    public int getPriority() {
      return defaultProvider.getPriority() + 1;
    }

    @Override
    public String getPolicyName() {
      return POLICY;
    }

    @Override
    public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
      return new ReconnectingLoadBalancer(helper, defaultProvider, RETRY_INTERVAL);
    }
  }
}
