package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A switched service has arrived, but no other node has had an answer at its {@code
 * x-drover-answers-at} yet.
 *
 * @param name the name of the resource that has this option
 * @param address the value of the option
 * @param answeredBefore whether another node had an answer just before the switchover
 * @param answersLocally whether the target itself gets an answer
 * @param seconds for how long the other nodes have asked in vain
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedSilence(
    String name, String address, boolean answeredBefore, boolean answersLocally, long seconds) {}
