package dev.drover.analysis.observation;

import dev.drover.transport.peer.Address;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a member knows about its part in the replication, without which it cannot lead.
 *
 * @param node the member
 * @param unopenedLog why its log is not open; null if it is
 * @param continueAloneProblem why it does not continue without the other one of two members; null
 *     if it may
 * @param silentNetwork the addresses that this member needs to fence others, if none answers; else
 *     empty
 * @param addresses the address for replication of each other member
 * @param silentMembers the reachable members that do not answer this leader's log
 * @param joiningMembers the members that have asked for the log, and for a vote
 * @param memberWithoutLog the other of two members if it has lost its log; otherwise null
 * @param lostPartner the other one of a pair that was growing or shrinking, if it is unreachable or
 *     has lost its log; otherwise null
 * @param isLeaving whether the removal of this member has begun, as far as it knows
 * @param replacesDamagedLog whether it has set its log aside as damaged, and waits for a new copy
 */
public record ReplicationState(
    String node,
    @Nullable UnopenedLog unopenedLog,
    @Nullable String continueAloneProblem,
    List<Address> silentNetwork,
    Map<String, Address> addresses,
    List<String> silentMembers,
    List<String> joiningMembers,
    @Nullable String memberWithoutLog,
    @Nullable String lostPartner,
    boolean isLeaving,
    boolean replacesDamagedLog) {}
