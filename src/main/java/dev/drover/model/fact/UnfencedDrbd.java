package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node's configuration of DRBD lets a disk that has missed writes be promoted.
 *
 * @param resource the resource's base name
 * @param nodeName the node's name
 * @param description names what the configuration lacks, as a clause
 */
@InputFact(from = Stage.VERIFY)
public record UnfencedDrbd(String resource, String nodeName, String description) {}
