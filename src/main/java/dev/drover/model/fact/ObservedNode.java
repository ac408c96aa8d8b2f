package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node, as {@code status} sees it.
 *
 * @param name its name
 * @param online whether it is in the cluster
 * @param guest whether it is a guest node
 * @param disconnected whether it is a remote or guest node whose daemon is not connected
 * @param standbyOnFail whether a failure has put it in standby
 * @param beingFenced whether an attempt to fence it is running
 * @param health {@code red}, {@code yellow}, or another word if it is healthy
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedNode(
    String name,
    boolean online,
    boolean guest,
    boolean disconnected,
    boolean standbyOnFail,
    boolean beingFenced,
    String health) {}
