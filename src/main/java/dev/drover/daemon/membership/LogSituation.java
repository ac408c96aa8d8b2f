package dev.drover.daemon.membership;

import dev.drover.analysis.observation.UnopenedLog;
import dev.drover.protocol.ClusterMessage;
import dev.drover.raft.log.LogFolder.PeerContactSinceBoot;
import dev.drover.raft.log.LogIdentity;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the log of a starting member from what is on its disk and what the others report. The log
 * with the highest epoch wins. A member that reaches no other one waits. Reads and changes nothing.
 *
 * @param folder the directory of the log, for messages
 * @param ownLog null if this member has none
 * @param hasFormerLog whether a dropped or damaged log shows that the cluster has existed
 */
record LogSituation(
    SiteConfiguration site,
    Path folder,
    @Nullable OwnLog ownLog,
    boolean hasFormerLog,
    MemberLogStates otherMembers) {

  /**
   * Describes the log on this member's disk.
   *
   * @param contact what earlier processes stored about the other of two members
   * @param wasUsed whether the log has an entry, and a release that keeps its log has opened it
   * @param hasLedAlone whether this member had the only vote when it last ran
   * @param isOvertakenAlone whether it would lead alone, although the other of two members has set
   *     a later log aside as damaged
   */
  record OwnLog(
      LogIdentity identity,
      PeerContactSinceBoot contact,
      boolean wasUsed,
      boolean hasLedAlone,
      boolean isOvertakenAlone) {}

  LogChoice choose() {
    Optional<ClusterMessage.LogStatus> highest = otherMembers.withHighestEpoch();
    long highestEpoch = highest.map(ClusterMessage.LogStatus::epoch).orElse(-1L);
    if (ownLog != null && highestEpoch <= ownLog.identity().epoch()) {
      return chooseForOwnLog(ownLog, highest.orElse(null));
    }
    if (ownLog == null && mayCreateCluster(site, hasFormerLog, otherMembers)) {
      return new LogChoice.Create();
    }
    if (highest.isPresent() && !otherMembers.noneHasEntry()) {
      return new LogChoice.Join(highest.get());
    }
    return new LogChoice.Wait(UnopenedLog.ofNewCluster(otherMembers.silentAmong(otherNames(site))));
  }

  private LogChoice chooseForOwnLog(OwnLog own, ClusterMessage.@Nullable LogStatus highest) {
    List<String> others = otherNames(site);
    if (highest != null
        && highest.epoch() == own.identity().epoch()
        && !highest.groupId().equals(own.identity().id().toString())) {
      return new LogChoice.Wait(UnopenedLog.differingFrom(highest.node(), folder.toString()));
    }
    if (own.isOvertakenAlone() && others.size() == 1) {
      // The services of the other member still run, and this log knows nothing of them.
      return new LogChoice.Wait(UnopenedLog.overtakenBy(others.get(0)));
    }
    if (own.contact() != PeerContactSinceBoot.NONE) {
      return new LogChoice.Open(own.contact() == PeerContactSinceBoot.ESTABLISHED, Set.of());
    }
    if (own.wasUsed() && isPartnerWithoutCopy()) {
      return new LogChoice.Wait(UnopenedLog.lastCopy(others.get(0)));
    }
    if (knowsLatestEpoch()) {
      Set<String> met = new HashSet<>(others);
      otherMembers.silentAmong(others).forEach(met::remove);
      return new LogChoice.Open(false, met);
    }
    return new LogChoice.Wait(
        others.size() == 1 && own.hasLedAlone()
            ? UnopenedLog.ledAlone(others.get(0))
            : UnopenedLog.maybeOutdated(awaitedNames(site)));
  }

  /** Whether the other of two members cannot tell any more if it has continued without this one. */
  private boolean isPartnerWithoutCopy() {
    List<String> others = otherNames(site);
    return others.size() == 1
        && !site.nodeList().isChanging(others.get(0))
        && otherMembers.hasNoCopy(others.get(0));
  }

  /**
   * Returns whether a later epoch would have been reported by now. After a change of nodes, only
   * the partner in a former pair is certain to know of one.
   */
  private boolean knowsLatestEpoch() {
    if (site.nodeList().version() == 0) {
      return otherNames(site).isEmpty() || !otherMembers.isEmpty();
    }
    List<String> awaited = awaitedNames(site);
    return otherMembers.silentAmong(awaited).isEmpty()
        || awaited.stream().anyMatch(otherMembers::hasLog);
  }

  /** Returns whether a member without an entry may found the cluster. */
  static boolean mayCreateCluster(
      SiteConfiguration site, boolean hasFormerLog, MemberLogStates otherMembers) {
    return !hasFormerLog
        && names(site).contains(site.node())
        && otherMembers.mayCreateCluster(
            otherNames(site), LogIdentity.initial(site.cluster()).id().toString());
  }

  /** Returns the members for whose status this one waits before it opens its log. */
  static List<String> awaitedNames(SiteConfiguration site) {
    List<String> established =
        otherNames(site).stream().filter(name -> !site.nodeList().isChanging(name)).toList();
    return established.isEmpty() ? otherNames(site) : established;
  }

  /** Returns the members that may have had a vote. */
  static List<SiteConfiguration.Member> members(SiteConfiguration site) {
    NodeList nodes = site.nodeList();
    return nodes.members().stream()
        .filter(member -> !nodes.isIn(NodeList.Phase.AWAITED, member.name()))
        .toList();
  }

  static List<String> names(SiteConfiguration site) {
    return members(site).stream().map(SiteConfiguration.Member::name).toList();
  }

  static List<String> otherNames(SiteConfiguration site) {
    return names(site).stream().filter(name -> !name.equals(site.node())).toList();
  }
}
