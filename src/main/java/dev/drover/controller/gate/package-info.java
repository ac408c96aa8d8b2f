/**
 * The safety gate, which keeps a service from running on more nodes than configured.
 *
 * <p>The gate decides by claims. A claim records that a service may be active or promoted on a
 * node. It begins when the leader sends a start, promotion, live migration or probe there. It also
 * begins when a monitor does not find the service stopped, or the node reports a start.
 *
 * <p>An absent node gets a claim if the service could run there unobserved. Someone may start an
 * unmanaged service by hand, and a lost node may restart one that has died. A new resource may also
 * be one of its running services under another name. For the same reasons, an unmanaged service
 * does not start, and the claim of a removed resource counts for a new one with the same agent and
 * parameters. On a node that is lost or in maintenance, it counts for every new resource.
 *
 * <p>A demotion ends the claim to the promoted role. The whole claim ends with a successful stop, a
 * result of "stopped", or a fencing, confirmation or reboot. A probe whose agent is missing or
 * rejects its parameters counts as "stopped".
 *
 * <p>If a cleanup has erased the history of a claimed service, the leader restores it. Stored
 * copies of older rules understand a history, but not a claim. An unconfirmed claim is restored
 * only after a refusal, because a mere doubt would otherwise restart a healthy service.
 *
 * <p>A node without quorum cannot know the claims of lost nodes. Unless these are waived, it
 * assumes that each has a promoted instance of every clone, and every service that it was not
 * running itself. A member of a pair keeps its claim throughout a restart in place, and no waiver
 * lets it start anything else.
 */
@NullMarked
package dev.drover.controller.gate;

import org.jspecify.annotations.NullMarked;
