package dev.drover.raft.ratis;

import java.net.URI;
import java.util.List;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.apache.ratis.thirdparty.io.grpc.internal.DnsNameResolverProvider;
import org.jspecify.annotations.Nullable;

/**
 * Leaves the host names of members to {@link MemberAddresses}. The resolver of gRPC rejects names
 * with an underscore, and would hold up all links until the name of the first one is found.
 */
final class MemberNameResolverProvider extends NameResolverProvider {
  private final DnsNameResolverProvider defaultProvider = new DnsNameResolverProvider();

  @Override
  public @Nullable NameResolver newNameResolver(URI uri, NameResolver.Args arguments) {
    String target = uri.getPath().substring(1);
    MemberAddresses addresses = MemberAddresses.of(target);
    if (addresses == null) {
      return defaultProvider.newNameResolver(uri, arguments);
    }
    return new NameResolver() {
      @Override
      public String getServiceAuthority() {
        return target;
      }

      @Override
      public void start(Listener2 listener) {
        // the load balancer chooses the link
        List<EquivalentAddressGroup> first = List.of(new EquivalentAddressGroup(addresses.get(0)));
        listener.onResult(
            ResolutionResult.newBuilder().setAddressesOrError(StatusOr.fromValue(first)).build());
      }

      @Override
      public void shutdown() {}
    };
  }

  @Override
  public String getDefaultScheme() {
    return defaultProvider.getDefaultScheme();
  }

  @Override
  protected boolean isAvailable() {
    return true;
  }

  @Override
  protected int priority() {
    return defaultProvider.priority() + 1;
  }
}
