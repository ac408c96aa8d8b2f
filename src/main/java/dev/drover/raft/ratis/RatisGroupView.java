package dev.drover.raft.ratis;

import dev.drover.raft.EpochAndTerm;
import dev.drover.raft.LogPosition;
import dev.drover.raft.LogProgress;
import dev.drover.raft.RaftMember;
import dev.drover.raft.engine.GroupView;
import dev.drover.raft.log.LogIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** This member's view of an open Raft group. */
public final class RatisGroupView implements GroupView {

  private final LogIdentity logIdentity;
  private final RaftServer.Division division;

  public RatisGroupView(LogIdentity logIdentity, RaftServer.Division division) {
    this.logIdentity = logIdentity;
    this.division = division;
  }

  @Override
  public LogIdentity logIdentity() {
    return logIdentity;
  }

  RaftGroupId id() {
    return division.getMemberId().getGroupId();
  }

  @Override
  public boolean isAlive() {
    return division.getInfo().isAlive();
  }

  @Override
  public long term() {
    return division.getInfo().getCurrentTerm();
  }

  public RatisStateMachine stateMachine() {
    return (RatisStateMachine) division.getStateMachine();
  }

  @Override
  public Optional<EpochAndTerm> ownTerm() {
    DivisionInfo info = division.getInfo();
    long term = info.getCurrentTerm();
    boolean isReadyLeader = info.isAlive() && info.isLeader() && info.isLeaderReady();
    // the values belong together only if there was no election while they were read
    return isReadyLeader && term == info.getCurrentTerm()
        ? Optional.of(new EpochAndTerm(logIdentity.epoch(), term))
        : Optional.empty();
  }

  @Override
  public @Nullable String leader() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    RaftPeer voter = leader == null ? null : division.getRaftConf().getPeer(leader);
    return voter != null && RatisConversions.isWitness(voter)
        ? null
        : RatisConversions.toName(leader);
  }

  @Override
  public boolean isLeader(String name, long term) {
    DivisionInfo info = division.getInfo();
    // Ratis raises the term before it forgets the leader, so the term must be read last.
    return info.isAlive()
        && name.equals(RatisConversions.toName(info.getLeaderId()))
        && info.getCurrentTerm() == term;
  }

  @Override
  public boolean hasResponded(String name, Duration within) {
    RoleInfoProto role = division.getInfo().getRoleInfoProto();
    return role.getLeaderInfo().getFollowerInfoList().stream()
        .anyMatch(follower ->
            follower.getId().getId().toStringUtf8().equals(name)
                && follower.getLastRpcElapsedTimeMs() <= within.toMillis());
  }

  /**
   * Returns the other voters that have not responded to this leader for a time. If this member does
   * not lead, these are all others as soon as it has no leader for that time.
   */
  public List<RaftMember> silentVoters(Duration time) {
    RoleInfoProto role = division.getInfo().getRoleInfoProto();
    List<RaftMember> others =
        voters().stream()
            .filter(voter ->
                !RatisConversions.toPeerId(voter).equals(division.getMemberId().getPeerId()))
            .toList();
    long limitMillis = time.toMillis();
    if (role.hasLeaderInfo()) {
      Set<String> silentNames = new HashSet<>();
      for (ServerRpcProto follower : role.getLeaderInfo().getFollowerInfoList()) {
        if (follower.getLastRpcElapsedTimeMs() > limitMillis) {
          silentNames.add(follower.getId().getId().toStringUtf8());
        }
      }
      return others.stream().filter(other -> silentNames.contains(other.name())).toList();
    }
    long silenceMillis =
        role.hasCandidateInfo()
            ? role.getCandidateInfo().getLastLeaderElapsedTimeMs()
            : role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
    return silenceMillis > limitMillis ? others : List.of();
  }

  @Override
  public List<RaftMember> voters() {
    return division.getRaftConf().getCurrentPeers().stream()
        .map(RatisConversions::toMember)
        .toList();
  }

  @Override
  public List<RaftMember> previousVoters() {
    return division.getRaftConf().getPreviousPeers().stream()
        .map(RatisConversions::toMember)
        .toList();
  }

  @Override
  public boolean hasMajorityContact() {
    return stateMachine().hasMajorityContact();
  }

  @Override
  public List<GroupView.Entry> entriesAfter(long index) throws IOException {
    RaftLog log = division.getRaftLog();
    List<GroupView.Entry> entries = new ArrayList<>();
    for (long next = Math.max(index + 1, log.getStartIndex()); next < log.getNextIndex(); next++) {
      LogEntryProto entry = log.get(next);
      if (entry != null && entry.hasStateMachineLogEntry()) {
        entries.add(
            new GroupView.Entry(next, entry.getStateMachineLogEntry().getLogData().toByteArray()));
      }
    }
    return entries;
  }

  @Override
  public @Nullable LogProgress progress() {
    try {
      RaftLog log = division.getRaftLog();
      long committed = log.getLastCommittedIndex();
      return new LogProgress(
          log.getNextIndex() - 1, Math.max(log.getFlushIndex(), committed), committed);
    } catch (IllegalStateException closedMeanwhile) {
      return null;
    }
  }

  @Override
  public LogPosition applied() {
    var last = stateMachine().getLastAppliedTermIndex();
    return new LogPosition(last.getTerm(), last.getIndex());
  }

  @Override
  public boolean knowsCommitOfLeader() {
    var self = division.getId().toByteString();
    return ownTerm().isPresent()
        || division.getCommitInfos().stream()
            .anyMatch(
                known -> !known.getServer().getId().equals(self) && known.getCommitIndex() > 0);
  }

  @Override
  public boolean hasAllCommittedEntries() {
    if (division.getInfo().getLifeCycleState() != LifeCycle.State.RUNNING) {
      return false;
    }
    long lastIndex;
    try {
      lastIndex = division.getRaftLog().getNextIndex() - 1;
    } catch (IllegalStateException closedMeanwhile) {
      return false;
    }
    return division.getCommitInfos().stream()
        .allMatch(known -> known.getCommitIndex() <= lastIndex);
  }
}
