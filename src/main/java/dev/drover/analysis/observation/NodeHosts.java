package dev.drover.analysis.observation;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.Remedy;
import dev.drover.transport.peer.Address;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.HashMap;
import java.util.Map;

/**
 * Tells under which host {@code ssh} finds each node. The names of nodes need not be known to any
 * resolver.
 */
public record NodeHosts(Map<String, String> hostsByNode) {

  /** Returns the first host of each member. A loopback address would lead to the wrong machine. */
  public static NodeHosts of(SiteConfiguration site) {
    Map<String, String> hosts = new HashMap<>();
    for (SiteConfiguration.Member member : site.members()) {
      member.addresses().stream()
          .filter(address -> !address.isLoopback())
          .map(Address::host)
          .findFirst()
          .ifPresent(host -> hosts.put(member.name(), host));
    }
    return new NodeHosts(Map.copyOf(hosts));
  }

  /** Returns the host of a node, or else its name. */
  public String of(String node) {
    return hostsByNode.getOrDefault(node, node);
  }

  /** Returns a problem whose commands log in at hosts. */
  public ClusterProblem applyTo(ClusterProblem problem) {
    return new ClusterProblem(
        problem.id(),
        problem.severity(),
        problem.subject(),
        problem.cause(),
        applyTo(problem.remedy()));
  }

  private Remedy applyTo(Remedy remedy) {
    Remedy next = remedy.next();
    return new Remedy(
        remedy.kind(),
        remedy.kind().runsOnSubject() ? of(remedy.subject()) : remedy.subject(),
        remedy.detail(),
        next == null ? null : applyTo(next));
  }
}
