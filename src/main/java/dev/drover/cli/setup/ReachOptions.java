package dev.drover.cli.setup;

import dev.drover.cli.common.UsageException;
import dev.drover.setup.DefaultGateway;
import dev.drover.setup.NewClusterNodes;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Option;

/** The options by which a new pair learns whether a member's own network works. */
final class ReachOptions {
  @Option(
      names = "--reach",
      paramLabel = "HOST[:PORT]",
      split = ",",
      description =
          "An address in the network of the services, such as that of a router. Two members without a witness need it: one fences the other only if one of these addresses answers. Repeat the option for each address.")
  private List<String> addresses = List.of();

  @Option(
      names = "--without-reach",
      description =
          "Create a pair without `--reach`. A member whose own network has failed may then fence the healthy one.")
  private boolean isRefused;

  /**
   * Gives the addresses to a cluster.
   *
   * @throws IllegalArgumentException if one is invalid, or the options contradict each other
   */
  void addTo(NewClusterNodes cluster) {
    if (isRefused && !addresses.isEmpty()) {
      throw new IllegalArgumentException("expected either `--reach` or `--without-reach`");
    }
    addresses.forEach(cluster::addNetworkCheck);
  }

  /** Rejects a pair of machines for which the user has made no choice. */
  void requireChoice(NewClusterNodes cluster) throws IOException {
    if (isRefused || !addresses.isEmpty() || !cluster.isPairOfMachines()) {
      return;
    }
    String example =
        DefaultGateway.find(DefaultGateway.ROUTES)
            .filter(gateway -> !cluster.hasHost(gateway))
            .map("this machine's gateway, with `--reach %s`"::formatted)
            .orElse("that of a router");
    throw new UsageException(
        """
        found a pair without `--reach`: a member could not tell that its own network has failed, and might fence the healthy one
        hint: name an address in the network of the services that both members reach, such as %s
        hint: if there is none, add `--without-reach`; see docs/two-members.md\
        """
            .formatted(example));
  }
}
