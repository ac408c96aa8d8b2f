package dev.drover.raft;

import dev.drover.raft.ratis.ReconnectingLoadBalancer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancer;
import org.apache.ratis.thirdparty.io.grpc.LoadBalancerProvider;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.SynchronizationContext;

/**
 * A gRPC channel whose load balancers connect to nothing, and report the states that a test
 * chooses.
 */
public final class FakeChannel extends LoadBalancer.Helper implements AutoCloseable {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(10);

  public final List<ConnectivityState> reportedStates = new ArrayList<>();
  private final ChangeSignal changeSignal = new ChangeSignal();
  private final List<LoadBalancer.Helper> balancerHelpers = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final SynchronizationContext synchronizationContext =
      new SynchronizationContext((thread, failure) -> {
        throw new AssertionError(failure);
      });
  private final ReconnectingLoadBalancer loadBalancer =
      new ReconnectingLoadBalancer(this, new FakeBalancerProvider(), RETRY_INTERVAL);

  public FakeChannel() {
    SocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    synchronizationContext.execute(() ->
        loadBalancer.acceptResolvedAddresses(
            LoadBalancer.ResolvedAddresses.newBuilder()
                .setAddresses(List.of(new EquivalentAddressGroup(address)))
                .build()));
  }

  /** Reports a state of a load balancer. The first one has index 0. */
  public void reportState(int balancer, ConnectivityState state) {
    synchronizationContext.execute(() ->
        balancerHelpers
            .get(balancer)
            .updateBalancingState(
                state, new LoadBalancer.FixedResultPicker(LoadBalancer.PickResult.withNoResult())));
  }

  /** Waits until this number of load balancers was created. */
  public void awaitBalancers(int count) {
    changeSignal.await(count + " balancers", () -> balancerHelpers.size() == count);
  }

  @Override
  public void updateBalancingState(ConnectivityState state, LoadBalancer.SubchannelPicker picker) {
    reportedStates.add(state);
  }

  @Override
  public SynchronizationContext getSynchronizationContext() {
    return synchronizationContext;
  }

  @Override
  public ScheduledExecutorService getScheduledExecutorService() {
    return timer;
  }

  @Override
  public ManagedChannel createOobChannel(EquivalentAddressGroup group, String authority) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String getAuthority() {
    return "exchange";
  }

  @Override
  public void close() {
    synchronizationContext.execute(loadBalancer::shutdown);
    timer.shutdownNow();
  }

  private final class FakeBalancerProvider extends LoadBalancerProvider {
    @Override
    public boolean isAvailable() {
      return true;
    }

    @Override
    public int getPriority() {
      return 1;
    }

    @Override
    public String getPolicyName() {
      return "silent";
    }

    @Override
    public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
      balancerHelpers.add(helper);
      return new LoadBalancer() {
        @Override
        public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
          return Status.OK;
        }

        @Override
        public void handleNameResolutionError(Status error) {
          // this channel resolves no names
        }

        @Override
        public void shutdown() {
          // nothing is open
        }
      };
    }
  }
}
