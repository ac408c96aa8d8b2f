package dev.drover.daemon.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text of a story, with the marks that it must reach, or the known fault that it must show. */
public record SavedStory(String text) {
  private static final Path ROOT = Path.of("src/test/simulation");
  private static final Pattern KNOWN_FAULT = Pattern.compile("(?m)^# expected (\\S+): (.+)$");

  /**
   * The result of a run.
   *
   * @param violation a violation other than the story's known fault
   * @param misses the ways in which the story has missed its situation
   */
  public record Verdict(Optional<Violation> violation, List<String> misses) {
    public List<String> problems() {
      return violation.map(found -> List.of(found.getMessage())).orElse(misses);
    }
  }

  public static SavedStory read(Path file) throws IOException {
    return new SavedStory(Files.readString(file));
  }

  /** Lists the stories in directories below {@code src/test/simulation}. */
  public static List<Path> filesIn(String... directories) throws IOException {
    List<Path> stories = new ArrayList<>();
    for (String directory : directories) {
      try (Stream<Path> files = Files.list(ROOT.resolve(directory))) {
        files.filter(file -> !file.toFile().isHidden()).sorted().forEach(stories::add);
      }
    }
    return stories;
  }

  public Story story() {
    return Story.parse(
        text.lines().filter(line -> !isMark(line)).collect(Collectors.joining("\n")));
  }

  public boolean hasMarks() {
    return !marks().isEmpty();
  }

  public boolean hasKnownFault() {
    return KNOWN_FAULT.matcher(text).find();
  }

  private List<Mark> marks() {
    return text.lines().filter(SavedStory::isMark).map(String::strip).map(Mark::parse).toList();
  }

  private static boolean isMark(String line) {
    return line.strip().startsWith(Mark.KEYWORD);
  }

  SavedStory withSeed(long seed) {
    return new SavedStory(text.replaceFirst("(?m)^\\h*seed \\d+", "seed " + seed));
  }

  public Verdict run() {
    List<String> trace = new ArrayList<>();
    return judge(story().play(Duration.ZERO, trace::add), trace);
  }

  Verdict judge(Story.Outcome outcome, List<String> trace) {
    List<String> misses = new ArrayList<>();
    outcome.droppedSteps().forEach(dropped -> misses.add(dropped.toString()));
    Mark.findMissed(marks(), trace)
        .ifPresent(mark -> misses.add("the mark `" + mark + "` was missed"));
    if (hasKnownFault() && outcome.violation().isEmpty()) {
      misses.add("the expected violation did not occur");
    }
    return new Verdict(outcome.violation().filter(found -> !isKnownFault(found)), misses);
  }

  private boolean isKnownFault(Violation violation) {
    Matcher expected = KNOWN_FAULT.matcher(text);
    return expected.find()
        && Step.word(violation.guarantee).equals(expected.group(1))
        && violation.getMessage().contains(expected.group(2));
  }
}
