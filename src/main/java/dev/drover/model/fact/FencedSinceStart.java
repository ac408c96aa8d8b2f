package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node was fenced after the last known start of a {@link TimerUnit} on another node. Unlike with
 * {@link LastFencing}, a rule that reads this causes no new decision after each fencing.
 *
 * @param resource the timer's name, without an instance number
 * @param node the id of the fenced node
 */
@InputFact(from = Stage.ASSESS)
public record FencedSinceStart(String resource, String node) {}
