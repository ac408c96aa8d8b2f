package dev.drover.cli.configuration;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.edit.FencingLevelChanges;
import dev.drover.change.edit.InvalidWordsException;
import dev.drover.change.edit.WordSections;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.ExitCode;
import dev.drover.format.InputException;
import dev.drover.format.yaml.KnownNames;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.FencingLevel;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code drover stonith level}, which changes and lists fencing levels. */
@Command(
    name = "level",
    description =
        "Manage fencing levels. The devices of a level fence a node together. If one of them fails, the next level is tried.")
public final class FencingLevelCommand extends CommandWithSubcommands {
  private static final String SECTION = "fencing";
  private static final String TARGET = "target";
  private static final String DEVICES = "stonith";

  @Command(
      name = "config",
      description =
          "List the fencing levels with their devices. `drover stonith level` does the same.",
      footer = "  drover stonith level config")
  int list(@Mixin ListOptions options) throws IOException, InputException {
    return options.print(
        List.of(SECTION),
        document -> ConfigurationListing.fencingLevels(document.section(SECTION)));
  }

  @Command(
      name = "add",
      description = "Add a fencing level. If the target already has this level, add devices to it.",
      footer = {
        "  drover stonith level add 2 node1 fence-node1",
        "  drover stonith level add 1 attrib%%rack=r1 fence-node1"
      })
  int add(
      @Mixin ChangeOptions change,
      @Parameters(
              index = "0",
              paramLabel = "LEVEL",
              description = "A number from 1 to 9. Lower levels are tried first.")
          String level,
      @Parameters(
              index = "1",
              paramLabel = "NODE",
              description =
                  "The name of the node, or regexp%%PATTERN or attrib%%NAME=VALUE for several.")
          String target,
      @Parameters(
              index = "2..*",
              arity = "1..*",
              paramLabel = "DEVICE",
              description = "The names of the fencing devices.")
          List<String> devices)
      throws IOException, InputException {
    return change.apply(
        document -> new FencingLevelChanges(document).add(level, target, split(devices)));
  }

  /** Returns the names in words that may contain several, separated by commas. */
  private static List<String> split(List<String> devices) {
    return devices.stream().flatMap(word -> Stream.of(word.split(","))).toList();
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Delete a fencing level: of all targets, or only of one.",
      footer = {
        "  drover stonith level delete 1",
        "  drover stonith level delete 1 target node1 stonith fence-node1"
      })
  int delete(
      @Mixin ChangeOptions change,
      @Parameters(index = "0", paramLabel = "LEVEL", description = "The number of the level.")
          String level,
      @Parameters(
              index = "1..*",
              paramLabel = "WORD",
              description = "`target` with a node, and `stonith` with all devices of the level.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return remove(change, level, words);
  }

  @Command(
      name = "clear",
      description = "Delete all fencing levels, or only those of a target or with some devices.",
      footer = {"  drover stonith level clear", "  drover stonith level clear target node1"})
  int clear(
      @Mixin ChangeOptions change,
      @Parameters(
              paramLabel = "WORD",
              description = "`target` with a node, or `stonith` with all devices of a level.")
          @Nullable List<String> words)
      throws IOException, InputException {
    return remove(change, null, words);
  }

  private static int remove(
      ChangeOptions change, @Nullable String level, @Nullable List<String> words)
      throws IOException, InputException {
    WordSections sections = new WordSections(words, TARGET, DEVICES);
    return change.apply(document -> {
      if (sections.has(TARGET) && sections.after(TARGET).size() != 1) {
        throw new InvalidWordsException(
            String.join(" ", sections.after(TARGET)), "one target after `target`");
      }
      if (sections.has(DEVICES) && sections.after(DEVICES).isEmpty()) {
        throw new InvalidWordsException(DEVICES, "the devices of a level after `stonith`");
      }
      FencingLevelChanges changes = new FencingLevelChanges(document);
      if (level == null && YamlNodes.items(document.section(SECTION)).isEmpty()) {
        return;
      }
      // Without keywords, pcs takes a target and devices in this order.
      List<String> others = sections.first();
      boolean beginsWithTarget =
          !others.isEmpty() && !sections.has(TARGET) && changes.isTarget(others.get(0));
      List<String> devices = others.subList(beginsWithTarget ? 1 : 0, others.size());
      String target = beginsWithTarget ? others.get(0) : null;
      changes.remove(
          level,
          sections.has(TARGET) ? sections.after(TARGET).get(0) : target,
          split(Stream.concat(devices.stream(), sections.after(DEVICES).stream()).toList()));
    });
  }

  @Command(
      name = "verify",
      description = "Check that all nodes and devices of the fencing levels exist.",
      footer = "  drover stonith level verify")
  int verify(@Mixin ListOptions options) throws IOException, InputException {
    ConfigurationText text = options.read();
    Configuration configuration = text.readState().configuration();
    ProblemCollector problems = new ProblemCollector(text.name());
    KnownNames names = KnownNames.of(configuration, problems);
    TextPosition unknownPosition = new TextPosition(0, 0);
    for (FencingLevel level : configuration.fencingLevels()) {
      if (level.target() != null) {
        names.checkNode(level.target(), unknownPosition);
      }
      level.devices().forEach(device -> names.checkFenceDevice(device, unknownPosition));
    }
    problems.throwIfAny();
    spec.commandLine().getOut().println("All nodes and devices of the fencing levels exist.");
    return ExitCode.OK.number();
  }
}
