package dev.drover.cli.configuration;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

  /** Drover's words for commands that {@code pcs} has under a second or former name. */
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "cluster standby", "node standby",
          "cluster unstandby", "node unstandby",
          "stonith meta", "resource meta",
          "stonith op", "resource op",
          "stonith defaults", "resource defaults",
          "stonith history show", "stonith history");

  private static final Set<String> CONSTRAINT_KINDS =
      Set.of("location", "order", "colocation", "ticket");
  private static final Set<String> LIST_VERBS = Set.of("config", "show", "list");
  private static final String DELIMITER = "--";
  private static final String LIFETIME = "lifetime=";

  private PacemakerArguments() {}

  /**
   * Returns the arguments in the order that Drover expects: a file in front of the verb or behind
   * {@code --} becomes the last option, so that the verb either uses it or rejects it, and a
   * command without a verb gets one. {@code cluster status} is {@code status}, and {@code help A B}
   * is {@code A B --help}.
   */
  public static String[] normalize(String... arguments) {
    List<String> words = new ArrayList<>(List.of(arguments));
    if (words.size() > 2 && words.get(0).equals("help")) {
      words.remove(0);
      words.add("--help");
    }
    List<String> file = takeMisplacedFile(words);
    removeEarlyDelimiter(words);
    if (beginsWith(words, "cluster status")) {
      words.remove(0);
    }
    if (beginsWith(words, "status xml")) {
      words.set(1, "--output-as=xml");
    }
    if (beginsWith(words, "simulate")) {
      // There, -f names a failed node of the running cluster. The long form is rejected.
      file.replaceAll(word -> word.replaceFirst("^-f", "--file"));
    }
    words.addAll(endOfOptions(words), file);
    replaceSynonyms(words);
    if (words.stream().noneMatch(HELP_OPTIONS::contains)) {
      moveKindOfListing(words);
      addDefaultVerb(words);
    }
    return words.toArray(String[]::new);
  }

  private static int endOfOptions(List<String> words) {
    return words.contains(DELIMITER) ? words.indexOf(DELIMITER) : words.size();
  }

  /**
   * Removes and returns a file option that the verb would not see, and so would turn to the running
   * cluster: one before all other options, or behind {@code --}.
   */
  private static List<String> takeMisplacedFile(List<String> words) {
    boolean followsOption = false;
    int end = endOfOptions(words);
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      int length = FILE_OPTIONS.contains(word) ? 2 : 1;
      boolean isFile =
          length == 2 || word.startsWith("--file=") || (i < end && word.startsWith("-f"));
      if (isFile && (!followsOption || i > end) && i + length <= words.size()) {
        List<String> option = new ArrayList<>(words.subList(i, i + length));
        words.subList(i, i + length).clear();
        return option;
      }
      followsOption |= word.startsWith("-");
    }
    return new ArrayList<>();
  }

  /** Removes a {@code --} in front of the verb, which {@code pcs} needs before a negative score. */
  private static void removeEarlyDelimiter(List<String> words) {
    int index = words.indexOf(DELIMITER);
    if (index == 0
        || (index == 1 && DEFAULT_VERBS.containsKey(words.get(0)))
        || (index == 2 && beginsWith(words, "constraint"))) {
      words.remove(index);
    }
  }

  /**
   * With {@code --future}, the {@code meta} after {@code clone} introduces options of the clone.
   */
  private static void removeMetaOfClone(List<String> words) {
    int clone = Math.max(words.lastIndexOf("clone"), words.lastIndexOf("promotable"));
    if (clone >= 0) {
      words.subList(clone, words.size()).removeIf("meta"::equals);
    }
  }

  private static void replaceSynonyms(List<String> words) {
    SYNONYMS.forEach((synonym, command) -> {
      if (beginsWith(words, synonym)) {
        words.subList(0, synonym.split(" ").length).clear();
        words.addAll(0, List.of(command.split(" ")));
      }
    });
    if (beginsWith(words, "resource create")) {
      words.replaceAll(word -> word.matches("--(clone|master)") ? word.substring(2) : word);
      if (words.remove("--future")) {
        removeMetaOfClone(words);
      }
    } else if (beginsWith(words, "cluster verify")) {
      words.remove("--full");
    } else if (Stream.of("move", "move-with-constraint", "ban")
        .anyMatch(verb -> beginsWith(words, "resource " + verb))) {
      words.replaceAll(
          word -> word.startsWith(LIFETIME) ? "--for=" + word.substring(LIFETIME.length()) : word);
    } else if (beginsWith(words, "resource show")) {
      if (words.remove("--groups")) {
        words.set(1, "group");
      } else if (words.remove("--full") || (words.size() > 2 && !words.get(2).startsWith("-"))) {
        words.set(1, "config");
      }
    }
  }

  private static boolean beginsWith(List<String> words, String command) {
    List<String> first = List.of(command.split(" "));
    return words.size() >= first.size() && words.subList(0, first.size()).equals(first);
  }

  /**
   * Turns {@code constraint order} and {@code constraint order config} into {@code constraint list
   * order}.
   */
  private static void moveKindOfListing(List<String> words) {
    if (words.size() < 2
        || !words.get(0).equals("constraint")
        || !CONSTRAINT_KINDS.contains(words.get(1))) {
      return;
    }
    // Options may also precede the words of a change, and a resource may have a verb as its name.
    List<String> others = new ArrayList<>();
    for (int i = 2; i < words.size(); i++) {
      if (Set.of("-f", "--file", "--site", "--output-as").contains(words.get(i))) {
        i++;
      } else if (!words.get(i).startsWith("-")) {
        others.add(words.get(i));
      }
    }
    if (others.isEmpty() || (others.size() == 1 && LIST_VERBS.contains(others.get(0)))) {
      others.forEach(words::remove);
      words.add(1, "list");
    }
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
}
