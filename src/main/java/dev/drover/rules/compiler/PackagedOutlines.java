package dev.drover.rules.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.javaparser.StaticJavaParser;
import com.github.javaparser.ast.expr.Expression;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.compiler.RuleOutline.FactCondition;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Stores the outlines of the built-in rules during the build, and reads them. Each check of a
 * policy needs them, and parsing these rules takes seconds.
 */
public final class PackagedOutlines {

  public static final String RESOURCE = "META-INF/drover/rule-outlines";

  private PackagedOutlines() {}

  /** Parses valid rules, and encodes their outlines. */
  public static byte[] encode(RuleFolder folder) throws IOException {
    Map<String, String> keysByName =
        folder.files().stream().collect(Collectors.toMap(RuleFile::name, PackagedOutlines::key));
    List<RuleOutline> rules = parse(folder);
    List<String> values =
        rules.stream()
            .flatMap(rule -> rule.conclusions().stream())
            .flatMap(conclusion -> conclusion.values().values().stream())
            .map(Expression::toString)
            .distinct()
            .sorted()
            .toList();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    CompiledRules.writeLines(out, values);
    out.writeInt(rules.size());
    for (RuleOutline rule : rules) {
      out.writeUTF(keysByName.getOrDefault(rule.file().name(), ""));
      out.writeUTF(rule.name());
      writeConditions(out, rule.conditions());
      writeConclusions(out, rule.conclusions(), values);
    }
    return bytes.toByteArray();
  }

  /** Returns the outlines of rules. Only files that the build did not have are parsed. */
  static List<RuleOutline> of(RuleFolder folder) {
    Map<String, List<RuleOutline>> byName = readPackaged(folder);
    List<RuleFile> others =
        folder.files().stream().filter(file -> !byName.containsKey(file.name())).toList();
    if (!others.isEmpty()) {
      parse(new RuleFolder(folder.path(), others)).forEach(rule -> add(rule, byName));
    }
    return folder.files().stream()
        .flatMap(file -> byName.getOrDefault(file.name(), List.of()).stream())
        .toList();
  }

  static List<RuleOutline> parse(RuleFolder folder) {
    FactVocabulary model = FactVocabulary.ofModel();
    List<RuleOutline> outlines = new ArrayList<>();
    RuleCompiler.forEachFile(
        RuleCompiler.translate(folder),
        (file, parsed) -> outlines.addAll(RuleOutline.read(file, parsed, model)));
    return outlines;
  }

  /** Returns the outlines of those files that are unchanged since the build, by their names. */
  static Map<String, List<RuleOutline>> readPackaged(RuleFolder folder) {
    try (InputStream bytes = PackagedOutlines.class.getResourceAsStream("/" + RESOURCE)) {
      return bytes == null
          ? new HashMap<>()
          : decode(new DataInputStream(new BufferedInputStream(bytes)), folder);
    } catch (IOException unreadable) {
      return new HashMap<>();
    }
  }

  private static Map<String, List<RuleOutline>> decode(DataInputStream in, RuleFolder folder)
      throws IOException {
    Map<String, RuleFile> filesByKey =
        folder.files().stream()
            .collect(Collectors.toMap(PackagedOutlines::key, Function.identity()));
    Map<RuleFile, ProblemLocator> locators = new HashMap<>();
    // As the arguments of one call, because each use of the parser has a high fixed cost.
    Expression call =
        StaticJavaParser.parseExpression(
            "values(" + String.join(",", CompiledRules.readLines(in)) + ")");
    List<Expression> values = call.asMethodCallExpr().getArguments();
    Map<String, List<RuleOutline>> byName = new HashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      RuleFile file = filesByKey.get(in.readUTF());
      String name = in.readUTF();
      List<FactCondition> conditions = readConditions(in);
      List<FactConclusion> conclusions = readConclusions(in, values);
      if (file != null) {
        ProblemLocator locator = locators.computeIfAbsent(file, ProblemLocator::new);
        add(new RuleOutline(name, file, conditions, conclusions, locator), byName);
      }
    }
    return byName;
  }

  private static void add(RuleOutline rule, Map<String, List<RuleOutline>> byName) {
    byName.computeIfAbsent(rule.file().name(), first -> new ArrayList<>()).add(rule);
  }

  private static String key(RuleFile file) {
    return RuleParts.hash((file.name() + "\n" + file.text()).getBytes(UTF_8));
  }

  private static void writeConditions(DataOutputStream out, List<FactCondition> conditions)
      throws IOException {
    out.writeInt(conditions.size());
    for (FactCondition condition : conditions) {
      out.writeUTF(condition.fact());
      out.writeUTF(condition.variable());
      out.writeBoolean(condition.isNegated());
      CompiledRules.writeLines(out, condition.expressions());
      out.writeInt(condition.offset());
    }
  }

  private static List<FactCondition> readConditions(DataInputStream in) throws IOException {
    List<FactCondition> conditions = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      conditions.add(
          new FactCondition(
              in.readUTF(),
              in.readUTF(),
              in.readBoolean(),
              CompiledRules.readLines(in),
              in.readInt()));
    }
    return conditions;
  }

  private static void writeConclusions(
      DataOutputStream out, List<FactConclusion> conclusions, List<String> values)
      throws IOException {
    out.writeInt(conclusions.size());
    for (FactConclusion conclusion : conclusions) {
      out.writeInt(conclusion.values().size());
      for (Map.Entry<String, Expression> field : new TreeMap<>(conclusion.values()).entrySet()) {
        out.writeUTF(field.getKey());
        out.writeInt(values.indexOf(field.getValue().toString()));
      }
      out.writeUTF(conclusion.fact());
      out.writeInt(conclusion.offset());
    }
  }

  private static List<FactConclusion> readConclusions(DataInputStream in, List<Expression> values)
      throws IOException {
    List<FactConclusion> conclusions = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      Map<String, Expression> fields = new HashMap<>();
      for (int fieldsLeft = in.readInt(); fieldsLeft > 0; fieldsLeft--) {
        fields.put(in.readUTF(), values.get(in.readInt()));
      }
      conclusions.add(new FactConclusion(in.readUTF(), fields, in.readInt()));
    }
    return conclusions;
  }
}
