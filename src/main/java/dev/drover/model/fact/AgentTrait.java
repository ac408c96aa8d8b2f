package dev.drover.model.fact;

import dev.drover.model.AgentId;
import dev.drover.model.AgentTable;

/** Lists what Drover can know about an agent. {@link AgentTable} has the agents of each trait. */
public enum AgentTrait {
  /** It manages only an IP address or a route. */
  ADDRESS,
  /** Its monitor can announce its address to the network again. */
  ANNOUNCES_ADDRESS,
  /** It creates a network interface. */
  NETWORK_INTERFACE,
  /** It is named after a common proxy. */
  PROXY,
  /** It sets an attribute to the number of hosts that answer. */
  PING,
  /** It sets an attribute while a network interface works. */
  LINK_MONITOR,
  /** It sets health attributes of its node. */
  HEALTH_REPORTER,
  /** It only observes its node, and provides no service. */
  NODE_OBSERVER,
  /** It supports or observes other resources, and is no application. */
  AUXILIARY,
  /** It mounts a file system. */
  FILE_SYSTEM,
  /** Its name suggests that it serves a network file system. */
  FILE_SERVER,
  /** It provides a block device. */
  VOLUME,
  /** It mounts, activates or replicates storage, which must never happen twice. */
  EXCLUSIVE_STORAGE,
  /** It activates a volume group in the mode of its parameter {@code vg_access_mode}. */
  VOLUME_GROUP,
  /** It replicates a block device with DRBD. */
  DRBD,
  /** An operator must rebuild a former primary before its node returns. */
  NEEDS_MANUAL_REJOIN,
  /** It does not start with a value that its metadata do not allow. */
  ENFORCES_TYPES,
  /** It records which nodes are eligible for promotion, and can renew a void record. */
  RECORDS_ELIGIBILITY,
  /** Its {@code validate-all} was seen to be harmless and true on an idle node. */
  VALIDATES_WHILE_IDLE,
  /** It needs the lock manager of Corosync. */
  NEEDS_DLM,
  /** It fences through SBD. */
  NEEDS_SBD,
  /** It derives a key from Corosync, unless its parameter {@code key} is set. */
  NEEDS_NODE_KEY,
  /** It stores tickets in Pacemaker's CIB. */
  STORES_TICKETS,
  /** It runs {@code crm_mon} with the options of its parameter {@code extra_options}. */
  RUNS_CLUSTER_MONITOR,
  /** It calls Pacemaker's tools by fixed paths. */
  CALLS_TOOLS_BY_PATH,
  /** It relies on hooks of SAP HANA, which call Pacemaker's tools. */
  HAS_HANA_HOOKS,
  /** It is a fencing plugin of cluster-glue for a management controller. */
  CONTROLLER_PLUGIN,
  /** Its management controller switches all machines of a chassis. */
  SERVES_CHASSIS,
  /** Its management controller serves a chassis if a plug is named. */
  MAY_SERVE_CHASSIS,
  /** It logs in even if no user is named, and so needs a password. */
  HAS_DEFAULT_USER,
  /** It fences virtual machines of Proxmox. */
  PROXMOX;

  /** Whether an agent has this trait. */
  public boolean appliesTo(AgentId agent) {
    return AgentTable.lists(this, agent.toString(), agent.type());
  }
}
