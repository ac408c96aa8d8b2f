package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes a ticket as last reported.
 *
 * @param id the ticket's id
 * @param granted whether it is granted
 * @param standby whether it is in standby
 */
@InputFact(from = Stage.ASSESS)
public record Ticket(String id, boolean granted, boolean standby) {}
