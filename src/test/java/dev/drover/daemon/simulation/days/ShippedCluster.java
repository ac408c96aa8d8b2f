package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.GivenFile;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Setup.Feature;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster files that Drover ships, and what their operators call "the service". */
enum ShippedCluster {
  QUICK_START("docs/quick-start.md", Service.unit("validator", "follower")),
  VALIDATOR_PAIR("scenarios/validator-pair/cluster.yaml", Service.PEER),
  WITNESSED_PAIR("scenarios/validator-pair/cluster.yaml", Service.PEER),
  NO_LAGGING_BACKUP("docs/policies/no-lagging-backup/cluster.yaml", Service.PEER),
  ETHEREUM("scenarios/ethereum-validator/cluster.yaml", Service.BESIDE_BEACON),
  HANDOVER(
      "scenarios/handover/cluster.yaml",
      new Service(List.of("peer", "address"), "Peer", "citizen")),
  UNPROTECTED_UNIT(
      "src/test/simulation/validators/unprotected/quick-start.yaml",
      Service.unit("validator", null)),
  UNPROTECTED_PAIR("src/test/simulation/validators/unprotected/validator-pair.yaml", Service.PEER),
  UNPROTECTED_ROLES("src/test/simulation/validators/unprotected/role-commands.yaml", Service.ROLES),
  HANDOVER_FOLLOWERS("src/test/simulation/validators/followers.yaml", Service.BESIDE_BEACON),
  ROLE_COMMANDS("scenarios/role-commands/cluster.yaml", Service.ROLES),
  POSTGRESQL("scenarios/postgresql/cluster.yaml", Service.DATABASE),
  REDIS("scenarios/redis/cluster.yaml", Service.DATABASE),
  MARIADB("scenarios/mariadb/cluster.yaml", Service.DATABASE),
  GALERA("scenarios/galera/cluster.yaml", new Service(List.of("db", "address"), "address", "db")),
  DRBD("scenarios/drbd/cluster.yaml", new Service(List.of("files", "disk"), "disk-clone", "disk")),
  FAILOVER_RESERVE("docs/policies/failover-reserve/cluster.yaml", Service.unit("api", "db")),
  QUARANTINE("docs/policies/quarantine/cluster.yaml", Service.unit("api", null)),
  RELIEVE_BUSY_NODE("docs/policies/relieve-busy-node/cluster.yaml", Service.unit("api", "indexer")),
  POSTGRESQL_PAIR("scenarios/postgresql-pair/cluster.yaml", Service.DATABASE),
  HAPROXY(
      "scenarios/haproxy/cluster.yaml",
      new Service(List.of("haproxy", "address"), "address", "haproxy")),
  // The saved trials of readiness depend on the positions of the constants above.
  README("scenarios/validator/cluster.yaml", Service.unit("validator", "follower"));

  /**
   * The service of a cluster.
   *
   * @param parts the primitives that must run on one machine, promoted if they have roles
   * @param movedResource the resource that an operator moves to move the service
   * @param bystander a primitive that the service does not need, or its own spare instance
   */
  record Service(List<String> parts, String movedResource, @Nullable String bystander) {
    static final Service PEER = new Service(List.of("peerservice", "VIP1"), "Peer", "ctzservice");
    static final Service ROLES = new Service(List.of("validator"), "validators", "validator");
    static final Service BESIDE_BEACON =
        new Service(List.of("validator", "beacon"), "validator", "beacon");
    static final Service DATABASE = new Service(List.of("db", "address"), "db-clone", "db");

    static Service unit(String name, @Nullable String bystander) {
      return new Service(List.of(name), name, bystander);
    }

    /** Returns the part that crashes, hangs or starts slowly. */
    String main() {
      return parts.get(0);
    }
  }

  final String path;
  final Service service;

  ShippedCluster(String path, Service service) {
    this.path = path;
    this.service = service;
  }

  static Service serviceOf(GivenFile file) {
    return Stream.of(values())
        .filter(cluster -> cluster.path.equals(file.path()))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "found `" + file.path() + "`, expected a file that ShippedCluster lists"))
        .service;
  }

  GivenFile file() {
    return GivenFile.at(path);
  }

  boolean hasWitness() {
    return this == WITNESSED_PAIR;
  }

  boolean isValidator() {
    return compareTo(ROLE_COMMANDS) <= 0 || this == README;
  }

  Setup setup(long seed) {
    return Setup.of(
        seed,
        file(),
        hasWitness()
            ? Set.of(Feature.RETRYING_DEVICE, Feature.WITNESS)
            : Set.of(Feature.RETRYING_DEVICE));
  }
}
