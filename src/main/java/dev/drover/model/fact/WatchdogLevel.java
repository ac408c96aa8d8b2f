package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A fencing level of a node names its watchdog.
 *
 * @param node the node's id
 * @param last whether the last level is the watchdog alone
 */
@InputFact(from = Stage.VERIFY)
public record WatchdogLevel(String node, boolean last) {}
