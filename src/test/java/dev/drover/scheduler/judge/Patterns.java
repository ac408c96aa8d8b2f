package dev.drover.scheduler.judge;

import static dev.drover.scheduler.judge.Cluster.INFINITY;

import dev.drover.scheduler.judge.Cluster.Action;
import dev.drover.scheduler.judge.Cluster.Colocation;
import dev.drover.scheduler.judge.Cluster.Order;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Resource.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Adds the resources and constraints of common setups to a cluster. */
final class Patterns {
  enum Pattern {
    DRBD,
    TWO_DISKS,
    DATABASE,
    SAP,
    VIRTUAL_MACHINES,
    GROUP,
    CLONE_STACK,
    UNIQUE_CLONE,
    CLONES_APART,
    VALIDATOR
  }

  private final Cluster cluster;
  private final Dice dice;

  /** Starts each name, so that a cluster can contain a pattern twice. */
  private final String prefix;

  Patterns(Cluster cluster, Dice dice, String prefix) {
    this.cluster = cluster;
    this.dice = dice;
    this.prefix = prefix;
  }

  void add(Pattern pattern) {
    switch (pattern) {
      case DRBD -> addDrbdStack(List.of("disk"));
      case TWO_DISKS -> addDrbdStack(List.of("data", "logs"));
      case DATABASE -> addDatabase();
      case SAP -> addSap();
      case VIRTUAL_MACHINES -> addVirtualMachines();
      case GROUP -> addSite();
      case CLONE_STACK -> addCloneStack();
      case UNIQUE_CLONE -> addUniqueClone();
      case CLONES_APART -> addClonesApart();
      case VALIDATOR -> addValidator();
    }
  }

  private void addDrbdStack(List<String> diskNames) {
    boolean hasTwoReplicas = dice.percent(60);
    List<String> nodes = hasTwoReplicas ? cluster.nodes.subList(0, 2) : cluster.nodes;
    Resource files = dice.percent(50) ? primitive("fs") : group("store", "fs", "nfs");
    for (String name : diskNames) {
      Resource disk = cluster.addClone(prefix + name, Kind.PROMOTABLE_CLONE, nodes.size());
      for (String node : cluster.nodes) {
        if (nodes.contains(node)) {
          disk.promotionScores.put(node, 10_000);
        } else {
          cluster.locate(disk.id, Role.ANY, node, -INFINITY);
        }
      }
      runOnPromoted(files, disk);
    }
    if (dice.percent(40)) {
      runOn(primitive("app"), files);
    }
  }

  private void addDatabase() {
    int replicas = dice.percent(75) ? cluster.nodes.size() : 2;
    Resource database = cluster.addClone(prefix + "db", Kind.PROMOTABLE_CLONE, replicas);
    for (String node : cluster.nodes) {
      if (dice.percent(92)) {
        database.promotionScores.put(node, dice.oneOf(1000, 1000, 1001, 990));
      }
    }
    Resource address = primitive("writer");
    runOnPromoted(address, database);
    if (dice.percent(55)) {
      cluster.colocate(primitive("reader"), database, Role.UNPROMOTED, INFINITY);
    }
    if (dice.percent(45)) {
      cluster.colocate(primitive("exporter"), address, Role.ANY, 500);
    }
    if (dice.percent(20)) {
      cluster.startAfter(primitive("client"), Action.START, address);
    }
  }

  private void addSap() {
    boolean hasGroups = dice.percent(60);
    Resource central = hasGroups ? group("central", "ascs-ip", "ascs") : primitive("ascs");
    Resource replica = hasGroups ? group("replica", "ers-ip", "ers") : primitive("ers");
    cluster.colocate(replica, central, Role.ANY, -5000);
    cluster.orders.add(new Order(Action.START, central, Action.STOP, replica, false));
  }

  private void addVirtualMachines() {
    List<Resource> storage = dice.percent(35) ? List.of(cloneOnAllNodes("gfs")) : List.of();
    boolean migratesLive = dice.percent(50);
    List<Resource> machines = new ArrayList<>();
    for (int count = dice.between(2, 2 * cluster.nodes.size()); count > 0; count--) {
      Resource machine = primitive("vm" + (machines.size() + 1));
      machine.first().load = dice.between(1, 4);
      machine.migratesLive = migratesLive;
      storage.forEach(clone -> runOn(machine, clone));
      machines.add(machine);
    }
    if (dice.percent(25)) {
      cluster.colocate(machines.get(1), machines.get(0), Role.ANY, dice.oneOf(INFINITY, -INFINITY));
    }
  }

  private void addSite() {
    Resource site =
        dice.percent(50) ? group("site", "ip", "web") : group("site", "dir", "ip", "web");
    site.last().isCritical = dice.percent(80);
    if (dice.percent(50)) {
      Resource mailer = primitive("mailer");
      mailer.first().isCritical = dice.percent(60);
      boolean hasInfluence = dice.percent(70);
      cluster.colocations.add(new Colocation(mailer, site, Role.ANY, INFINITY, hasInfluence));
      if (dice.percent(50)) {
        cluster.startAfter(mailer, Action.START, site);
      }
    }
  }

  private void addCloneStack() {
    Resource top = cloneOnAllNodes("locks");
    if (dice.percent(60)) {
      Resource volume = cloneOnAllNodes("volume");
      runOn(volume, top);
      top = volume;
    }
    if (dice.percent(70)) {
      runOn(primitive("share"), top);
    }
  }

  /**
   * Adds a clone that only an order confines to the promoted node, and a dependent of that clone.
   */
  void addInterleavedClone() {
    Resource database =
        cluster.addClone(prefix + "db", Kind.PROMOTABLE_CLONE, cluster.nodes.size());
    cluster.nodes.forEach(node -> database.promotionScores.put(node, dice.oneOf(100, 1000)));
    Resource api = cloneOnAllNodes("api");
    cluster.startAfter(api, Action.PROMOTE, database);
    Resource jobs = primitive("jobs");
    runOn(jobs, api);
    cluster.locate(jobs.id, Role.ANY, dice.oneOf(cluster.nodes), 10);
  }

  private void addUniqueClone() {
    Resource clone = cluster.addClone(prefix + "bucket", Kind.UNIQUE_CLONE, dice.between(2, 3));
    clone.maxInstancesPerNode = dice.oneOf(1, 2, clone.maxInstances);
  }

  private void addClonesApart() {
    int most = cluster.nodes.size() - 1;
    Resource front = cluster.addClone(prefix + "front", Kind.CLONE, dice.between(1, most));
    Resource back = cluster.addClone(prefix + "back", Kind.CLONE, dice.between(1, most + 1));
    cluster.colocate(back, front, Role.ANY, -INFINITY);
  }

  private void addValidator() {
    boolean hasGroups = dice.percent(60);
    Resource peer = hasGroups ? group("peer", "peer-ip", "signer") : primitive("peer");
    Resource citizen = hasGroups ? group("citizen", "ctz-ip", "follower") : primitive("citizen");
    cluster.colocations.add(new Colocation(citizen, peer, Role.ANY, -INFINITY, dice.percent(60)));
    if (dice.percent(50)) {
      cluster.orders.add(new Order(Action.STOP, citizen, Action.START, peer, true));
      cluster.orders.add(new Order(Action.STOP, peer, Action.START, citizen, true));
    }
  }

  private void runOn(Resource dependent, Resource primary) {
    cluster.colocate(dependent, primary, Role.ANY, INFINITY);
    cluster.startAfter(dependent, Action.START, primary);
  }

  private void runOnPromoted(Resource dependent, Resource primary) {
    cluster.colocate(dependent, primary, Role.PROMOTED, INFINITY);
    cluster.startAfter(dependent, Action.PROMOTE, primary);
  }

  private Resource primitive(String name) {
    return cluster.addPrimitive(prefix + name);
  }

  private Resource group(String name, String... members) {
    return cluster.addGroup(prefix + name, Stream.of(members).map(prefix::concat).toList());
  }

  private Resource cloneOnAllNodes(String name) {
    return cluster.addClone(prefix + name, Kind.CLONE, cluster.nodes.size());
  }
}
