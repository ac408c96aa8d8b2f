package dev.drover.cli.configuration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Accepts command lines as administrators know them from {@code pcs}. */
public final class PacemakerArguments {
  /** The option that {@code pcs} takes before the command. */
  private static final Set<String> FILE_OPTIONS = Set.of("-f", "--file");

  private static final Pattern NEGATIVE_SCORE = Pattern.compile("-(?i:inf(inity)?|\\d+)");

  /** The verb that each command means without one. */
  private static final Map<String, String> DEFAULT_VERBS =
      Map.ofEntries(
          Map.entry("alert", "list"),
          Map.entry("resource", "list"),
          Map.entry("resource failcount", "show"),
          Map.entry("resource group", "list"),
          Map.entry("group", "list"),
          Map.entry("constraint", "list"),
          Map.entry("property", "list"),
          Map.entry("tag", "list"),
          Map.entry("stonith", "config"),
          Map.entry("stonith failcount", "show"),
          Map.entry("stonith level", "config"));

  private static final Set<String> HELP_OPTIONS = Set.of("-h", "--help", "-V", "--version");

  /** What Drover has for each command of {@code pcs} with another name. */
  private static final Map<String, String> EQUIVALENTS =
      Map.ofEntries(
          Map.entry("cluster auth", "`drover cluster init`, which creates all certificates"),
          Map.entry("host auth", "`drover cluster init`, which creates all certificates"),
          Map.entry("cluster setup", "`drover cluster init`"),
          Map.entry("cluster enable", "`systemctl enable drover` on each node"),
          Map.entry("cluster disable", "`systemctl disable drover` on each node"),
          Map.entry("cluster cib", "`drover config show`"),
          Map.entry("cluster cib-push", "`drover config apply`"),
          Map.entry(
              "cluster edit", "`drover config show`, edit the file, and run `drover config apply`"),
          Map.entry("resource debug-start", "`drover resource debug start`"),
          Map.entry("resource debug-stop", "`drover resource debug stop`"),
          Map.entry("resource debug-monitor", "`drover resource debug monitor`"),
          Map.entry("resource debug-promote", "`drover resource debug promote`"),
          Map.entry("resource debug-demote", "`drover resource debug demote`"),
          Map.entry("resource manage", "`drover resource meta` with `is-managed=true`"),
          Map.entry("resource unmanage", "`drover resource meta` with `is-managed=false`"),
          Map.entry("stonith fence", "`drover attribute set --transient` with `terminate` `true`"),
          Map.entry("node unmaintenance", "`drover node maintenance --off`"));

  private PacemakerArguments() {}

  /**
   * Returns the arguments in the order that Drover expects: a file in front of the verb goes to the
   * end, so that the verb either uses it or rejects it, and a command without a verb gets one.
   * {@code cluster status} is {@code status}, and {@code help A B} is {@code A B --help}.
   */
  public static String[] normalize(String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (words.size() > 2 && words.get(0).equals("help")) {
      words.remove(0);
      words.add("--help");
    }
    int verb = 0;
    while (verb < words.size() && !words.get(verb).startsWith("-")) {
      verb++;
    }
    if (words.size() > 1 && words.get(0).equals("cluster") && words.get(1).equals("status")) {
      words.remove(0);
      verb--;
    }
    if (words.size() > 1 && words.get(0).equals("status") && words.get(1).equals("xml")) {
      words.set(1, "--output-as=xml");
    }
    boolean isFileFirst = verb < 2 && verb + 1 < words.size();
    if (isFileFirst && FILE_OPTIONS.contains(words.get(verb))) {
      words.add(words.remove(verb));
      words.add(words.remove(verb));
    }
    if (words.stream().noneMatch(HELP_OPTIONS::contains)) {
      addDefaultVerb(words);
    }
    return words.toArray(String[]::new);
  }

  private static void addDefaultVerb(List<String> words) {
    for (int length = Math.min(2, words.size()); length > 0; length--) {
      String defaultVerb = DEFAULT_VERBS.get(String.join(" ", words.subList(0, length)));
      boolean hasNoVerb = words.size() == length || words.get(length).startsWith("-");
      if (defaultVerb != null && hasNoVerb) {
        words.add(length, defaultVerb);
        return;
      }
    }
  }

  /** Returns whether the arguments contain a score that looks like an option: {@code -INFINITY}. */
  public static boolean containNegativeScore(String... arguments) {
    return arguments.length > 0
        && arguments[0].equals("constraint")
        && Stream.of(arguments).anyMatch(word -> NEGATIVE_SCORE.matcher(word).matches());
  }

  /** Returns an explanation if the arguments are a command of {@code pcs} that Drover lacks. */
  public static Optional<String> explain(String... arguments) {
    for (int length = Math.min(2, arguments.length); length > 0; length--) {
      String words = String.join(" ", List.of(arguments).subList(0, length));
      String equivalent = EQUIVALENTS.get(words);
      if (equivalent != null) {
        return Optional.of(
            "`%s` is a command of `pcs`, not of Drover%nhint: use %s".formatted(words, equivalent));
      }
    }
    return Optional.empty();
  }

  /** Returns what {@link #explain} may suggest. */
  static List<String> suggestions() {
    return List.copyOf(EQUIVALENTS.values());
  }
}
