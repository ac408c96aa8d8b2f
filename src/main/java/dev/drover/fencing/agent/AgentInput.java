package dev.drover.fencing.agent;

import dev.drover.format.DurableFiles;
import dev.drover.format.PackagedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parameters and variables for one call of a fence agent.
 *
 * <p>Some standard agents pass secrets to a program in its arguments, which every user can read.
 * They get a placeholder instead, and run that program through a wrapper. The wrapper is a shell
 * script in a variable, so that it needs no writable or executable directory.
 */
final class AgentInput {
  /** What the agent gets in place of a secret. */
  static final String WITHHELD = "withheld-by-drover";

  /** More than the standard agents have. */
  private static final int MAX_AGENT_BYTES = 64 * 1024;

  private static final Pattern TRAILING_SPACE = Pattern.compile("[\\s\\x1c-\\x1f\\x85\\p{Z}]+$");
  private static final Pattern QUOTED = Pattern.compile("\\A\"(.*)\"\\z", Pattern.DOTALL);

  private final SortedMap<String, String> parameters;
  private final Map<String, String> environment = new HashMap<>();
  private @Nullable Path temporaryFolder;

  private AgentInput(Map<String, String> parameters) {
    this.parameters = new TreeMap<>(parameters);
  }

  /**
   * Prepares a call. Agents are recognized by their text, because each is installed under several
   * names, and because another program of the same name would not run the wrapper.
   */
  static AgentInput of(Path agent, Map<String, String> parameters) {
    AgentInput input = new AgentInput(parameters);
    String text = readText(agent);
    if (IpmiSecrets.isNeededBy(text)) {
      IpmiSecrets.withhold(input);
    } else if (SnmpSecrets.isNeededBy(text)) {
      SnmpSecrets.withhold(input);
    }
    return input;
  }

  private static String readText(Path agent) {
    try (InputStream in = Files.newInputStream(agent)) {
      return new String(in.readNBytes(MAX_AGENT_BYTES), StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      return ""; // A script that cannot be read does not run either.
    }
  }

  /** Returns the parameters in the order in which the agent gets them. */
  SortedMap<String, String> parameters() {
    return parameters;
  }

  Map<String, String> environment() {
    return environment;
  }

  /**
   * Returns a parameter as the standard agents read it: the last of its names counts, a dash is an
   * underscore, and spaces at the end and enclosing quotes are dropped.
   */
  @Nullable String find(String... names) {
    String found = null;
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      if (isOneOf(parameter.getKey(), names)) {
        found = TRAILING_SPACE.matcher(parameter.getValue()).replaceFirst("");
      }
    }
    return found == null ? null : QUOTED.matcher(found).replaceFirst("$1");
  }

  /** Removes a parameter under all its names. */
  void remove(String... names) {
    parameters.keySet().removeIf(name -> isOneOf(name, names));
  }

  /** Sets a parameter under its first name, and removes it under the others. */
  void set(String value, String... names) {
    remove(names);
    parameters.put(names[0], value);
  }

  private static boolean isOneOf(String name, String... names) {
    return List.of(names).contains(name.replace('-', '_'));
  }

  /** Returns the words that pass the rest of a command line to a packaged wrapper. */
  String wrapWith(String script) {
    environment.put("DROVER_WRAPPER", PackagedText.read(AgentInput.class, script));
    environment.put("DROVER_WITHHELD", WITHHELD);
    return "/bin/sh -c 'eval \"$DROVER_WRAPPER\"' " + script;
  }

  /** Creates a directory that only this user can enter, until {@link #cleanUp}. */
  Path createTemporaryFolder(Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, "drover-fence-");
    temporaryFolder = folder;
    return folder;
  }

  /** Deletes the temporary directory, if there is one. */
  void cleanUp() {
    try {
      if (temporaryFolder != null) {
        DurableFiles.deleteWithoutSync(temporaryFolder);
      }
    } catch (IOException undeletable) {
      // The directory stays private, and the result of the fencing must not get lost.
    }
  }
}
