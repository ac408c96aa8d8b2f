package dev.drover.simulator.fencing;

import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.signer.SignerConfig;
import dev.drover.scheduler.ResourceTies;
import java.util.HashSet;
import java.util.Set;

/** Finds the services that can do no harm on a machine which is cut off from its storage. */
public final class StorageUsers {
  private StorageUsers() {}

  /** Returns the disks, and the primitives that run with or after one, other than signers. */
  public static Set<String> of(Configuration configuration) {
    ResourceTies ties = new ResourceTies(configuration);
    Set<String> users = new HashSet<>();
    for (ResourceConfig disk : configuration.allResources().filter(StorageUsers::isDisk).toList()) {
      users.addAll(ties.runningWith(disk.id()));
      users.addAll(ties.startingAfter(disk.id()));
    }
    SignerConfig.in(configuration).forEach(signer -> users.remove(signer.resource()));
    return users;
  }

  private static boolean isDisk(ResourceConfig resource) {
    AgentId agent = resource.agent();
    return agent != null
        && (AgentTrait.FILE_SYSTEM.appliesTo(agent)
            || AgentTrait.VOLUME.appliesTo(agent)
            || agent.type().endsWith(".mount"));
  }
}
