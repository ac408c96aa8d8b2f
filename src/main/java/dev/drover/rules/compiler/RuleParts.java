package dev.drover.rules.compiler;

import dev.drover.format.Sha256;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import dev.drover.rules.source.TaskConstants;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Divides rule files into parts that can be compiled separately: each rule, and the rest of each
 * file. A rule never refers to another rule. It depends only on its stage, its tokens, and the
 * imports and declared facts that it names.
 */
public final class RuleParts {
  private static final Pattern STATEMENT =
      Pattern.compile("(?m)^[ \\t]*(import|package)[ \\t]+([\\w.*]+)[ \\t]*;?");

  /**
   * One rule, or the rest of a file. If the rest has more than imports, it includes the rules.
   *
   * @param line the first line of a rule; 0 for the rest of a file
   * @param start the offset of a rule; 0 for the rest of a file
   * @param end the offset behind a rule; 0 for the rest of a file
   * @param id a hash of all that the part depends on, except the imports of other files
   */
  public record Part(RuleFile file, int line, int start, int end, List<String> tokens, String id) {}

  private final RuleFolder folder;
  private final List<RuleProblem> problems = new ArrayList<>();
  private final Map<String, byte[]> declaredFacts;
  private final List<Part> parts = new ArrayList<>();

  /** All files share their imports. */
  private final SortedSet<String> allImports = new TreeSet<>();

  private final Map<String, Set<String>> importsByFile = new HashMap<>();

  public RuleParts(RuleFolder folder) {
    this.folder = folder;
    declaredFacts = DeclaredFacts.compile(folder, problems);
    DeclaredFacts.removeFrom(folder).files().forEach(this::divide);
  }

  public RuleFolder folder() {
    return folder;
  }

  /** Returns the parts in the order of the files, and of the rules in them. */
  public List<Part> all() {
    return parts;
  }

  /** Returns the class of each declared fact by its binary name. */
  public Map<String, byte[]> declaredFacts() {
    return declaredFacts;
  }

  /** Returns the mistakes in the declarations of facts. */
  public List<RuleProblem> declarationProblems() {
    return problems;
  }

  /** Returns a hash of everything that a part depends on, and of a salt. */
  public String cacheKey(Part part, String salt) {
    return hash(String.join("\n", salt, part.id(), usedImports(allImports, part.tokens())));
  }

  /**
   * Returns files that contain only some parts, each at its position, and the imports of all files.
   * They have no comments, so that these cannot influence what is compiled.
   */
  RuleFolder reduceTo(Collection<Part> selected) {
    Set<String> ids = selected.stream().map(Part::id).collect(Collectors.toSet());
    List<RuleFile> files = new ArrayList<>();
    SortedSet<String> otherImports = new TreeSet<>();
    Map<String, List<Part>> byFile =
        parts.stream().collect(Collectors.groupingBy(part -> part.file().name()));
    for (RuleFile original : folder.files()) {
      List<Part> ofFile = byFile.getOrDefault(original.name(), List.of());
      if (ofFile.stream().anyMatch(part -> ids.contains(part.id()))) {
        StringBuilder text =
            new StringBuilder(RuleSourceText.blankComments(ofFile.get(0).file().text()));
        for (Part part : ofFile) {
          if (!ids.contains(part.id())) {
            String blank = RuleSourceText.blank(text.substring(part.start, part.end));
            text.replace(part.start, part.end, blank);
          }
        }
        files.add(original.withText(text));
      } else {
        otherImports.addAll(importsByFile.getOrDefault(original.name(), Set.of()));
      }
    }
    if (!otherImports.isEmpty()) {
      String stage = folder.files().get(0).stage();
      String text =
          otherImports.stream().map(name -> "import " + name + ";\n").collect(Collectors.joining());
      files.add(0, new RuleFile(stage, "imports.drl", folder.path().toString(), text));
    }
    return new RuleFolder(folder.path(), files);
  }

  private void divide(RuleFile file) {
    RuleSourceText source = new RuleSourceText(file.text());
    SortedSet<String> imports = importsIn(source.code());
    allImports.addAll(imports);
    importsByFile.put(file.name(), imports);
    List<Part> rules = new ArrayList<>();
    StringBuilder rest = new StringBuilder();
    int end = 0;
    for (int start = source.startOfRule(0); start >= 0; start = source.startOfRule(end)) {
      rest.append(file.text(), end, start).append('\n');
      end = source.endOfRule(start + RuleSourceText.RULE.length());
      String text = file.text().substring(start, end);
      rules.add(createPart(file, source.line(start), start, end, text, imports));
    }
    String header = RuleSourceText.blankComments(rest + file.text().substring(end));
    if (STATEMENT.matcher(header).replaceAll("").isBlank()) {
      parts.add(createPart(file, 0, 0, 0, header, imports));
      parts.addAll(rules);
    } else {
      parts.add(createPart(file, 0, 0, 0, file.text(), imports));
    }
  }

  private Part createPart(
      RuleFile file, int line, int start, int end, String text, SortedSet<String> imports) {
    List<String> tokens = RuleSourceText.tokens(TaskConstants.inline(text));
    StringBuilder content =
        new StringBuilder(file.stage()).append('\n').append(usedImports(imports, tokens));
    declaredFacts.forEach((name, bytes) -> {
      if (tokens.contains(simpleName(name))) {
        content.append('\n').append(hash(bytes));
      }
    });
    return new Part(
        file, line, start, end, tokens, hash(content + "\n" + String.join(" ", tokens)));
  }

  private static SortedSet<String> importsIn(String code) {
    return STATEMENT
        .matcher(code)
        .results()
        .filter(statement -> statement.group(1).equals("import"))
        .map(statement -> statement.group(2))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String usedImports(SortedSet<String> imports, List<String> tokens) {
    StringBuilder used = new StringBuilder();
    for (String name : imports) {
      if (name.endsWith("*") || tokens.contains(simpleName(name))) {
        used.append(name).append(' ');
      }
    }
    return used.toString();
  }

  private static String simpleName(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  private static String hash(String text) {
    return hash(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns a hash that identifies a class or text. */
  public static String hash(byte[] content) {
    return HexFormat.of().formatHex(Sha256.of(content), 0, 16);
  }
}
