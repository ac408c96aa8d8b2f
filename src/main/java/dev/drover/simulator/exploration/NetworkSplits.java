package dev.drover.simulator.exploration;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Lists the ways in which the network between members can split. */
final class NetworkSplits {
  /** The number of ways doubles with each member, so larger clusters get only typical ones. */
  static final int MAX_MEMBERS_FOR_ALL = 5;

  private NetworkSplits() {}

  /** Returns each split into two sides, and the one that isolates every member. */
  static List<List<List<String>>> of(List<String> members) {
    List<List<List<String>>> splits = new ArrayList<>();
    int size = members.size();
    if (size <= MAX_MEMBERS_FOR_ALL) {
      // The first member is never on the second side, which would repeat a split.
      for (int bits = 2; bits < 1 << size; bits += 2) {
        int chosen = bits;
        IntStream side = IntStream.range(0, size).filter(i -> (chosen & (1 << i)) != 0);
        splits.add(cutOff(members, side.mapToObj(members::get).toList()));
      }
    } else {
      members.forEach(member -> splits.add(cutOff(members, List.of(member))));
      splits.add(cutOff(members, members.subList(size / 2, size)));
    }
    if (size > 2) {
      splits.add(members.stream().map(List::of).toList());
    }
    return splits;
  }

  private static List<List<String>> cutOff(List<String> members, List<String> side) {
    return List.of(members.stream().filter(member -> !side.contains(member)).toList(), side);
  }

  /** Describes a split by its smaller side. */
  static String describe(List<List<String>> sides) {
    if (sides.size() > 2) {
      return "the network isolates every node";
    }
    List<String> smaller = sides.get(sides.get(0).size() < sides.get(1).size() ? 0 : 1);
    return sides.get(0).size() + sides.get(1).size() == 2
        ? "the network splits"
        : "the network cuts off " + String.join(" and ", smaller);
  }
}
