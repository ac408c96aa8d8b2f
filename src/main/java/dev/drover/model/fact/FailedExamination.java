package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * An examination on a node has found a fault. There is one fact for each fault, until a later
 * examination no longer finds it.
 *
 * @param resource the base name of the primitive or fencing device; empty for {@code REACH}
 * @param node the id of the node that has examined it
 * @param kind what was examined
 * @param name the name of the check, or of the node that the device would fence; otherwise empty
 * @param reason what was found, for people
 * @param notice whether the check or agent only wants an operator to know of it
 * @param provider the base name of a resource that would come to the node with this one, and
 *     provide the missing file or network interface; otherwise empty
 */
@InputFact(from = Stage.ASSESS)
public record FailedExamination(
    String resource,
    String node,
    ExaminationKind kind,
    String name,
    String reason,
    boolean notice,
    String provider) {}
