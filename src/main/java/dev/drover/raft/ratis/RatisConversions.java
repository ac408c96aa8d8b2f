package dev.drover.raft.ratis;

import dev.drover.raft.RaftMember;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/** Converts members and groups to and from the types of Ratis. */
public final class RatisConversions {
  /** Any other member takes over leadership from a witness. */
  private static final int WITNESS_PRIORITY = 0;

  private static final int MEMBER_PRIORITY = 1;

  private RatisConversions() {}

  static RaftPeerId toPeerId(RaftMember member) {
    return RaftPeerId.valueOf(member.name());
  }

  static @Nullable String toName(@Nullable RaftPeerId id) {
    return id == null ? null : id.toString();
  }

  public static RaftPeer toPeer(RaftMember member) {
    String host = member.host().contains(":") ? "[" + member.host() + "]" : member.host();
    return RaftPeer.newBuilder()
        .setId(toPeerId(member))
        .setAddress(host + ":" + member.port())
        .setPriority(member.isWitness() ? WITNESS_PRIORITY : MEMBER_PRIORITY)
        .build();
  }

  static RaftMember toMember(RaftPeer peer) {
    String address = peer.getAddress();
    int colon = address.lastIndexOf(':');
    String host = address.substring(0, colon);
    return new RaftMember(
        peer.getId().toString(),
        host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
        Integer.parseInt(address.substring(colon + 1)),
        isWitness(peer));
  }

  static boolean isWitness(RaftPeer peer) {
    return peer.getPriority() == WITNESS_PRIORITY;
  }

  static RaftGroupId toGroup(UUID id) {
    return RaftGroupId.valueOf(id);
  }

  static RaftGroup toGroup(UUID id, Collection<RaftMember> members) {
    List<RaftPeer> peers = members.stream().map(RatisConversions::toPeer).toList();
    return RaftGroup.valueOf(toGroup(id), peers);
  }
}
