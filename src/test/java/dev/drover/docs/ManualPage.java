package dev.drover.docs;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A Markdown page of the manual, with its links, anchors and code blocks. */
public record ManualPage(Path path, String text) {
  private static final Pattern CODE_BLOCK =
      Pattern.compile("(?ms)(?:`([\\w./-]+\\.(?:yaml|feature|drl))`:\\n\\n)?^```\\w*\\n(.*?)^```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");

  /**
   * A fenced code block.
   *
   * @param file the file name that the preceding paragraph ends with, or the empty string
   */
  public record CodeBlock(String file, String text) {
    /** Creates the file that this block shows. If it exists, the block must be an excerpt of it. */
    public void provideFileIn(Path directory) throws IOException {
      if (file.isEmpty()) {
        return;
      }
      Path target = directory.resolve(file);
      if (Files.exists(target)) {
        assertTrue(Files.readString(target).contains(text), file + " does not contain:\n" + text);
      } else {
        Files.createDirectories(target.getParent());
        Files.writeString(target, text);
      }
    }
  }

  /** Reads the page at a path relative to the project. */
  public static ManualPage read(Path path) {
    try {
      return new ManualPage(path, Files.readString(path));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Reads all pages below {@code docs}. */
  public static List<ManualPage> readAll() throws IOException {
    try (Stream<Path> files =
        Stream.concat(Files.walk(Path.of("docs")), Files.walk(Path.of("scenarios")))) {
      return files
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .map(ManualPage::read)
          .toList();
    }
  }

  public List<CodeBlock> codeBlocks() {
    return CODE_BLOCK
        .matcher(text)
        .results()
        .map(block -> new CodeBlock(block.group(1) == null ? "" : block.group(1), block.group(2)))
        .toList();
  }

  /** Returns the targets of all links and images within the project, as they are written. */
  List<String> localLinks() {
    return LINK.matcher(prose())
        .results()
        .map(link -> link.group(1))
        .filter(target -> !target.contains("://"))
        .toList();
  }

  /** Returns the file that a link on this page leads to. */
  Path resolve(String link) {
    String file = link.replaceFirst("#.*", "");
    return file.isEmpty() ? path : path.resolveSibling(file).normalize();
  }

  /** Returns the anchors that GitHub derives from the headings. */
  Set<String> anchors() {
    Set<String> anchors = new HashSet<>();
    Map<String, Integer> counts = new HashMap<>();
    Matcher headings = HEADING.matcher(prose());
    for (MatchResult heading : headings.results().toList()) {
      String anchor =
          heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
      int count = counts.merge(anchor, 1, Integer::sum);
      anchors.add(count == 1 ? anchor : anchor + "-" + (count - 1));
    }
    return anchors;
  }

  private String prose() {
    return CODE_BLOCK.matcher(text).replaceAll("");
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
