package dev.drover.analysis.observation;

import java.util.List;

/**
 * Says why a member has not opened its log, and so neither votes nor leads.
 *
 * @param members the members that it waits for, or whose log differs
 * @param detail the directory of the log, or the problem with an address; else empty
 */
public record UnopenedLog(Reason reason, List<String> members, String detail) {
  /** The reasons for which a log stays closed. */
  public enum Reason {
    /** The founding members have not all reached each other yet. */
    NEW_CLUSTER,
    /** Other members may have continued while this machine was down. */
    MAYBE_OUTDATED,
    /** This member had the only vote, so the other of two can have continued only by an order. */
    LED_ALONE,
    /** The other of two members is absent, and every service is safe to run twice. */
    STARTS_ALONE,
    /** This member is receiving the log of the other of two members, and has no vote yet. */
    INCOMPLETE,
    /** The other of two members has lost its log, and that of this one may be outdated. */
    LAST_COPY,
    /** The other of two members has continued alone, and its log is damaged. */
    OVERTAKEN,
    /** The log is damaged, and the cluster has no other member. */
    DAMAGED,
    /** Another member has a log of the same epoch with another origin. */
    DIFFERENT_ORIGIN,
    /** The address for replication cannot be used. */
    ADDRESS_UNAVAILABLE
  }

  public static UnopenedLog ofNewCluster(List<String> silentMembers) {
    return new UnopenedLog(Reason.NEW_CLUSTER, silentMembers, "");
  }

  public static UnopenedLog maybeOutdated(List<String> otherMembers) {
    return new UnopenedLog(Reason.MAYBE_OUTDATED, otherMembers, "");
  }

  public static UnopenedLog ledAlone(String otherMember) {
    return new UnopenedLog(Reason.LED_ALONE, List.of(otherMember), "");
  }

  public static UnopenedLog startingWithout(String otherMember) {
    return new UnopenedLog(Reason.STARTS_ALONE, List.of(otherMember), "");
  }

  public static UnopenedLog incomplete(String otherMember) {
    return new UnopenedLog(Reason.INCOMPLETE, List.of(otherMember), "");
  }

  public static UnopenedLog lastCopy(String otherMember) {
    return new UnopenedLog(Reason.LAST_COPY, List.of(otherMember), "");
  }

  public static UnopenedLog overtakenBy(String otherMember) {
    return new UnopenedLog(Reason.OVERTAKEN, List.of(otherMember), "");
  }

  public static UnopenedLog differingFrom(String member, String folder) {
    return new UnopenedLog(Reason.DIFFERENT_ORIGIN, List.of(member), folder);
  }

  public static UnopenedLog withoutAddress(String problem) {
    return new UnopenedLog(Reason.ADDRESS_UNAVAILABLE, List.of(), problem);
  }

  public static UnopenedLog damaged(String folder) {
    return new UnopenedLog(Reason.DAMAGED, List.of(), folder);
  }
}
