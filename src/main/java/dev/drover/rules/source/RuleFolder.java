package dev.drover.rules.source;

import dev.drover.format.Prose;
import dev.drover.format.Sha256;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds all files of a rules directory, sorted by the number of their stage and by their name. */
public record RuleFolder(Path path, List<RuleFile> files) {
  private static final int MAX_FILES = 1_000;
  static final int MAX_DEPTH = 4;
  static final int MAX_FILE_BYTES = 1 << 20;
  private static final long MAX_BYTES = 16 << 20;

  private static final String BYTE_ORDER_MARK = "\uFEFF";
  private static final Pattern STAGE_NAME = Pattern.compile("[1-9][0-9]?-[a-z]+");
  public static final String PATH_FORM =
      "`<number>-<word>/<concern>.drl`, such as `3-score/location.drl`";

  /**
   * Reads the rules that decide if a user names a directory. For a {@link Policy}, these include
   * the built-in rules.
   *
   * @throws InvalidRulesException if the directory or a file in it cannot be used
   */
  public static RuleFolder read(Path folder) {
    return read(folder, Map.of());
  }

  /**
   * Like {@link #read(Path)}, with the texts that an editor has not saved yet.
   *
   * @param unsaved texts that replace or add files, by their paths below the directory
   */
  public static RuleFolder read(Path folder, Map<String, String> unsaved) {
    SkippedRuleFiles.reject(folder);
    List<RuleProblem> problems = new ArrayList<>();
    RuleFolder rules = read(folder, unsaved, problems::add);
    InvalidRulesException.throwIfAny(problems);
    return rules;
  }

  /**
   * Reads rules that a cluster has accepted before, although its policy may not fit the built-in
   * rules of this release.
   *
   * @throws InvalidRulesException if the directory or a file in it cannot be read
   */
  public static RuleFolder readAccepted(Path folder) {
    return readAccepted(folder, Map.of());
  }

  /** Like {@link #readAccepted(Path)}, with the texts that an editor has not saved yet. */
  public static RuleFolder readAccepted(Path folder, Map<String, String> unsaved) {
    return read(folder, unsaved, tolerated -> {});
  }

  private static RuleFolder read(
      Path folder, Map<String, String> unsaved, Consumer<RuleProblem> problems) {
    return Policy.read(folder, unsaved)
        .map(policy -> policy.extend(BuiltInRules.read(), problems))
        .orElseGet(() -> readWholeCopy(folder).withTexts(unsaved));
  }

  /** Returns the directory with some files replaced or added, by their names. */
  public RuleFolder withTexts(Map<String, String> texts) {
    if (texts.isEmpty()) {
      return this;
    }
    List<RuleFile> all = new ArrayList<>(files);
    all.removeIf(file -> texts.containsKey(file.name()));
    texts.forEach((name, text) -> all.add(RuleFile.of(name, path.resolve(name).toString(), text)));
    all.sort(RuleFile.BY_STAGE.thenComparing(RuleFile::name));
    return new RuleFolder(path, List.copyOf(all));
  }

  /** Reads a directory without a manifest, which contains all rules, as it is written. */
  public static RuleFolder readWholeCopy(Path folder) {
    RuleFolder rules = readFiles(folder);
    if (rules.files().isEmpty()) {
      throw invalid(folder, "no rule files", PATH_FORM, null);
    }
    return rules;
  }

  /** Reads only the rule files in a directory; there may be none. */
  public static RuleFolder readFiles(Path folder) {
    if (!Files.isDirectory(folder)) {
      String found = Files.exists(folder) ? "a file" : "nothing";
      throw invalid(
          folder, found, "a directory with rules", "specify the directory with `--rules`");
    }
    List<RuleProblem> problems = new ArrayList<>();
    List<RuleFile> files = new ArrayList<>();
    for (Path file : listRuleFiles(folder)) {
      readFile(folder, file, files, problems);
    }
    long size = files.stream().mapToLong(file -> file.text().length()).sum();
    if (size > MAX_BYTES) {
      problems.add(
          RuleProblem.of(
              folder.toString(), new Prose(size + " characters"), "at most " + MAX_BYTES, null));
    }
    InvalidRulesException.throwIfAny(problems);
    return new RuleFolder(folder, List.copyOf(files));
  }

  /** Returns the text of each file by its name, in a new map. */
  public Map<String, String> textsByName() {
    Map<String, String> texts = new TreeMap<>();
    files.forEach(file -> texts.put(file.name(), file.text()));
    return texts;
  }

  /** Returns whether each stage of a decision has rules. */
  public boolean hasAllStages() {
    return stages().containsAll(StageNames.ALL);
  }

  /** Returns the path of a file for messages, by its {@link RuleFile#name}. */
  public String displayPath(String name) {
    return findFile(name).map(RuleFile::displayPath).orElseGet(() -> path.resolve(name).toString());
  }

  public Optional<RuleFile> findFile(@Nullable String name) {
    return files.stream().filter(file -> file.name().equals(name)).findFirst();
  }

  /** Returns the stages that have rules, in order. */
  public List<String> stages() {
    return files.stream().map(RuleFile::stage).distinct().toList();
  }

  /** Computes a hash of all names and texts, and of a salt. */
  public String hash(String salt) {
    return hash(salt, files);
  }

  static String hash(String salt, List<RuleFile> files) {
    return HexFormat.of().formatHex(Sha256.of(salt + join(files)));
  }

  /** Returns all names and texts as bytes, which are equal only for equal rules. */
  public byte[] toBytes() {
    return join(files).getBytes(StandardCharsets.UTF_8);
  }

  private static String join(List<RuleFile> files) {
    StringBuilder all = new StringBuilder();
    for (RuleFile file : files) {
      int size = file.text().getBytes(StandardCharsets.UTF_8).length;
      all.append("\n" + file.name() + "\n" + size + "\n").append(file.text());
    }
    return all.toString();
  }

  private static List<Path> listRuleFiles(Path folder) {
    try (Stream<Path> found = Files.walk(folder, MAX_DEPTH, FileVisitOption.FOLLOW_LINKS)) {
      List<Path> files =
          found
              .filter(path -> path.getFileName().toString().endsWith(".drl"))
              .filter(path -> !path.getFileName().toString().startsWith("."))
              .filter(Files::isRegularFile)
              .limit(MAX_FILES + 1L)
              // by number, so that stage 10 comes after stage 9
              .sorted(
                  Comparator.<Path>comparingInt(RuleFolder::stageNumber)
                      .thenComparing(Path::toString))
              .toList();
      if (files.size() > MAX_FILES) {
        throw invalid(
            folder, "more than " + MAX_FILES + " rule files", "at most " + MAX_FILES, null);
      }
      return files;
    } catch (IOException | java.io.UncheckedIOException unreadable) {
      throw invalid(folder, String.valueOf(unreadable.getMessage()), "a readable directory", null);
    }
  }

  private static InvalidRulesException invalid(
      Path folder, String found, String expected, @Nullable String suggestion) {
    return new InvalidRulesException(
        RuleProblem.of(folder.toString(), new Prose(found), expected, suggestion));
  }

  /** Returns whether a directory has the name of a stage. */
  public static boolean isStage(String name) {
    return STAGE_NAME.matcher(name).matches();
  }

  private static int stageNumber(Path file) {
    return stageNumber(file.getName(Math.max(0, file.getNameCount() - 2)).toString());
  }

  private static int stageNumber(String stage) {
    return STAGE_NAME.matcher(stage).matches()
        ? Integer.parseInt(stage.substring(0, stage.indexOf('-')))
        : 0;
  }

  private static void readFile(
      Path folder, Path file, List<RuleFile> files, List<RuleProblem> problems) {
    Path relative = folder.relativize(file);
    String displayPath = file.toString();
    if (relative.getNameCount() != 2
        || !STAGE_NAME.matcher(relative.getName(0).toString()).matches()) {
      problems.add(RuleProblem.of(displayPath, relative.toString(), PATH_FORM, null));
      return;
    }
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        problems.add(
            RuleProblem.of(
                displayPath,
                new Prose(Files.size(file) + " bytes"),
                "at most " + MAX_FILE_BYTES + " bytes",
                null));
        return;
      }
      String text = Files.readString(file);
      String name = relative.getName(0) + "/" + relative.getName(1);
      files.add(RuleFile.of(name, displayPath, text));
    } catch (CharacterCodingException notText) {
      problems.add(RuleProblem.of(displayPath, new Prose("invalid UTF-8"), "text in UTF-8", null));
    } catch (IOException unreadable) {
      problems.add(
          RuleProblem.of(
              displayPath,
              new Prose(String.valueOf(unreadable.getMessage())),
              "a readable file",
              null));
    }
  }

  /**
   * Holds the text and the stage of one rule file.
   *
   * @param stage the name of its directory, which is its agenda group
   * @param name its path below the rules directory, such as {@code 3-score/location.drl}. Among the
   *     built-in files, the name of a policy's file begins with {@code policy/}.
   * @param displayPath its path as the user wrote it, for messages
   */
  public record RuleFile(String stage, String name, String displayPath, String text) {
    static final Comparator<RuleFile> BY_STAGE =
        Comparator.comparingInt(file -> stageNumber(file.stage()));

    public RuleFile withText(CharSequence newText) {
      return new RuleFile(stage, name, displayPath, newText.toString());
    }

    /** Creates a file from its text as an editor saved it. */
    static RuleFile of(String name, String displayPath, String text) {
      String stage = name.substring(0, Math.max(0, name.indexOf('/')));
      String content = text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
      return new RuleFile(stage, name, displayPath, content.replace("\r\n", "\n"));
    }
  }
}
