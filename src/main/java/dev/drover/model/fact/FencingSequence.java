package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the fencing devices of a node in the order in which they are tried.
 *
 * @param nodeName the node's name
 * @param levels the devices of each level; without configured levels, each device is a level
 * @param indexes the numbers of the levels; empty unless they select the node by its name
 * @param extensible false if the last level is the watchdog, or a pattern or attribute selects the
 *     levels
 */
@InputFact(from = Stage.VERIFY)
public record FencingSequence(
    String nodeName, List<List<String>> levels, List<Integer> indexes, boolean extensible) {
  private static final int MAX_INDEX = 9;

  /**
   * The commands that give a device a new last level, and keep all devices that are tried now. It
   * is empty if no level can follow.
   */
  public List<List<String>> commandsToAppend(String device) {
    int last = indexes.isEmpty() ? levels.size() : indexes.get(indexes.size() - 1);
    if (!extensible || last >= MAX_INDEX) {
      return List.of();
    }
    List<List<String>> commands = new ArrayList<>();
    // Once a node has a level, no device outside its levels is tried.
    if (indexes.isEmpty()) {
      levels.forEach(devices -> commands.add(commandToAdd(commands.size() + 1, devices)));
    }
    commands.add(commandToAdd(last + 1, List.of(device)));
    return commands;
  }

  /** The commands that give a device level 1 if that is free, and otherwise a new last level. */
  public List<List<String>> commandsToInclude(String device) {
    return indexes.isEmpty() || indexes.contains(1)
        ? commandsToAppend(device)
        : List.of(commandToAdd(1, List.of(device)));
  }

  private List<String> commandToAdd(int index, List<String> devices) {
    return Stream.concat(
            Stream.of("drover", "stonith", "level", "add", Integer.toString(index), nodeName),
            devices.stream())
        .toList();
  }
}
