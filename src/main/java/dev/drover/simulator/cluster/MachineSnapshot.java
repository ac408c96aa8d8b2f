package dev.drover.simulator.cluster;

import dev.drover.model.Role;
import java.util.List;
import java.util.Map;

/**
 * The true state of members, witnesses and worker nodes at one time.
 *
 * @param answering the nodes whose daemon runs
 * @param withoutDaemon the nodes that have power, but no daemon
 * @param poweredOff the other nodes
 * @param network the members that can reach each other, if the network is split or a link is
 *     broken; otherwise empty
 * @param services the role of each service on each machine
 */
public record MachineSnapshot(
    List<String> answering,
    List<String> withoutDaemon,
    List<String> poweredOff,
    List<List<String>> network,
    Map<String, Map<String, Role>> services) {}
