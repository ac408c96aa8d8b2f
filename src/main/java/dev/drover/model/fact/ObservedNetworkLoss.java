package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A member reports that it has lost the clients' network.
 *
 * @param nodeName the member's name
 * @param evidence what it has observed, for people
 * @param services the services that run or are promoted there, separated by commas; without the
 *     other instances of clones
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedNetworkLoss(String nodeName, String evidence, String services) {}
