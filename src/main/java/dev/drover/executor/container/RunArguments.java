package dev.drover.executor.container;

import dev.drover.executor.container.ProgramLaunch.Mount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the mounts and variables in a command such as {@code docker run}. */
public final class RunArguments {
  private final List<Mount> mounts = new ArrayList<>();
  private final Map<String, String> variables = new HashMap<>();

  private RunArguments() {}

  /** Returns what a command with one call of an engine runs. */
  public static ProgramLaunch read(List<String> words) {
    int verb = words.indexOf("run");
    if (verb < 0) {
      // The container exists already, or a script of a shell creates it.
      return ProgramLaunch.UNKNOWN;
    }
    RunArguments arguments = new RunArguments();
    for (int i = verb + 1; i < words.size(); i++) {
      String[] parts = words.get(i).split("=", 2);
      String next = i + 1 < words.size() ? words.get(i + 1) : "";
      arguments.readOption(parts[0], parts.length > 1 ? parts[1] : next);
    }
    return new ProgramLaunch(words, arguments.variables, arguments.mounts);
  }

  private void readOption(String name, String value) {
    switch (name) {
      case "-v", "--volume" -> readVolume(value.split(":", -1));
      case "--mount" -> readMount(value);
      case "-e", "--env" -> {
        String[] parts = value.split("=", 2);
        variables.put(parts[0], parts.length > 1 ? parts[1] : "");
      }
      default -> {
        if (name.matches("--volumes-from|--rootfs|-[ditP]+v.*|-v.+|\\$.*")) {
          mounts.add(Mount.ANYTHING);
        }
      }
    }
  }

  /** A named volume may stand for any directory. */
  private void readVolume(String[] parts) {
    if (parts.length > 1) {
      mounts.add(Mount.ofPath(parts[0], parts[1]));
    }
  }

  private void readMount(String value) {
    Map<String, String> fields = new HashMap<>();
    Stream.of(value.split(",", -1))
        .map(field -> field.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> fields.put(parts[0], parts[1]));
    mounts.add(
        Mount.ofPath(
            firstOf(fields, "source", "src"), firstOf(fields, "target", "destination", "dst")));
  }

  private static String firstOf(Map<String, String> fields, String... names) {
    return Stream.of(names)
        .flatMap(name -> Stream.ofNullable(fields.get(name)))
        .findFirst()
        .orElse("");
  }
}
