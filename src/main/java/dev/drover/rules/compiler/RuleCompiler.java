package dev.drover.rules.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drover.format.Prose;
import dev.drover.rules.compiler.RuleParts.Part;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.TaskConstants;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.drools.compiler.builder.impl.KnowledgeBuilderConfigurationImpl;
import org.drools.compiler.builder.impl.KnowledgeBuilderImpl;
import org.drools.compiler.compiler.io.memory.MemoryFileSystem;
import org.drools.drl.ast.descr.AttributeDescr;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.parser.DrlParser;
import org.drools.drl.parser.DroolsParserException;
import org.drools.io.DescrResource;
import org.drools.model.codegen.execmodel.JavaParserCompiler;
import org.drools.model.codegen.execmodel.ModelBuilderImpl;
import org.drools.model.codegen.execmodel.ModelWriter;
import org.drools.model.codegen.execmodel.PackageSources;
import org.drools.modelcompiler.util.EvaluationUtil;
import org.jspecify.annotations.Nullable;
import org.kie.api.io.ResourceType;
import org.kie.internal.builder.CompositeKnowledgeBuilder;
import org.kie.internal.builder.KnowledgeBuilderError;
import org.kie.internal.builder.KnowledgeBuilderFactory;
import org.kie.internal.builder.conf.LanguageLevelOption;
import org.kie.internal.builder.conf.ParallelLambdaExternalizationOption;
import org.kie.internal.builder.conf.ParallelRulesBuildThresholdOption;
import org.kie.memorycompiler.CompilationProblem;
import org.kie.memorycompiler.CompilationResult;
import org.kie.util.maven.support.ReleaseIdImpl;

/**
 * Compiles rule files into classes. Java loads this class and the Drools compiler only if the rules
 * are not precompiled.
 */
public final class RuleCompiler {
  /** The DRL package of all rule files. */
  public static final String DRL_PACKAGE = "dev.drover.policy";

  public static final int MAX_RULES = 10_000;

  /** Says which mistakes make rules invalid. */
  public enum Strictness {
    NEW_RULES,
    /**
     * Allows conditions that are never true, because a cluster cannot do without the rules that it
     * has accepted for such a mistake.
     */
    ACCEPTED_RULES
  }

  private RuleCompiler() {}

  /**
   * Compiles a rules directory.
   *
   * @throws InvalidRulesException with all problems that were found
   */
  public static CompiledRules compile(RuleFolder folder) {
    RuleParts parts = new RuleParts(folder);
    return compileStages(parts, folder.stages());
  }

  /**
   * Compiles some stages of a directory. One class loader can hold the results for all its stages.
   *
   * @throws InvalidRulesException with all problems that were found
   */
  public static CompiledRules compileStages(RuleParts parts, List<String> stages) {
    List<Part> selected =
        parts.all().stream().filter(part -> stages.contains(part.file().stage())).toList();
    return compile(parts, selected, Part::id, Strictness.NEW_RULES, String.join("-", stages));
  }

  /**
   * Compiles some parts of a directory.
   *
   * @param keyOf gives the key under which the result lists the rules of a part
   * @throws InvalidRulesException with all problems that were found
   */
  public static CompiledRules compile(
      RuleParts parts, List<Part> selected, Function<Part, String> keyOf, Strictness strictness) {
    return compile(parts, selected, keyOf, strictness, "edited-policy");
  }

  private static CompiledRules compile(
      RuleParts parts,
      List<Part> selected,
      Function<Part, String> keyOf,
      Strictness strictness,
      String artifact) {
    Consumer<List<Part>> compiler = some -> compile(parts, some, keyOf, strictness, artifact);
    List<RuleProblem> problems = new ArrayList<>();
    try {
      CompiledRules rules = tryToCompile(parts, selected, keyOf, strictness, artifact, problems);
      if (problems.isEmpty()) {
        return rules;
      }
    } catch (InvalidRulesException rejectedBeforeCompilation) {
      throw rejectedBeforeCompilation;
    } catch (RuntimeException | StackOverflowError | AssertionError failure) {
      problems.add(describeFailure(parts.folder().path().toString(), 0, null, failure));
    }
    throw new InvalidRulesException(
        ConstructHints.explain(
            parts.folder(), FailingPartFinder.locate(problems, selected, compiler)));
  }

  /** Describes an unexpected failure of Drools, which rules can cause. */
  public static RuleProblem describeFailure(
      String file, int line, @Nullable String rule, Throwable failure) {
    return new RuleProblem(
        file,
        line,
        0,
        rule,
        new Prose(
            "code on which the compiler fails (%s)"
                .formatted(failure.toString().lines().findFirst().orElse(""))),
        "a rule that compiles",
        "simplify the rule, for example by splitting it in two");
  }

  /**
   * Checks and compiles some parts.
   *
   * @param problems receives the problems of the compilation, which may lack a position
   * @throws InvalidRulesException if the checks before the compilation find problems
   */
  private static CompiledRules tryToCompile(
      RuleParts parts,
      List<Part> selected,
      Function<Part, String> keyOf,
      Strictness strictness,
      String artifact,
      List<RuleProblem> problems) {
    Map<String, byte[]> declaredFacts = parts.declaredFacts();
    FactVocabulary vocabulary = FactVocabulary.ofModel().with(declaredFacts);
    RuleFolder folder = translate(parts.reduceTo(selected));
    List<DescrResource> files = parseAndCheck(parts, folder, vocabulary, strictness);
    Map<String, List<String>> ruleNames = findRuleNames(selected, keyOf, files);
    List<String> errors = new ArrayList<>();
    CompiledRules rules = compileParsed(files, List.of(), vocabulary, artifact, errors);
    if (!errors.isEmpty() && strictness == Strictness.ACCEPTED_RULES) {
      // Rewriting can uncover a mistake in a part that an earlier release ignored.
      List<String> unchanged = new UncompilableRuleFinder(folder, vocabulary).findNames();
      errors.clear();
      rules = compileParsed(parse(folder, problems), unchanged, vocabulary, artifact, errors);
    }
    problems.addAll(
        errors.isEmpty()
            ? ForbiddenReferenceCheck.check(folder, rules)
            : CompilerErrorLocator.findProblems(folder, vocabulary, errors));
    Map<String, byte[]> classes = new TreeMap<>(rules.classes());
    classes.putAll(declaredFacts);
    return new CompiledRules(rules.modelClasses(), classes, ruleNames);
  }

  /**
   * Parses the selected parts of a directory.
   *
   * @throws InvalidRulesException with all problems that are found without compiling
   */
  private static List<DescrResource> parseAndCheck(
      RuleParts parts, RuleFolder selected, FactVocabulary vocabulary, Strictness strictness) {
    if (strictness == Strictness.NEW_RULES) {
      NestingLimit.check(selected);
    }
    List<RuleProblem> forbidden = new ArrayList<>(RuleLint.check(selected));
    List<RuleProblem> invalid = new ArrayList<>();
    List<DescrResource> files = parse(selected, invalid);
    if (strictness == Strictness.NEW_RULES) {
      forbidden.addAll(RuleLint.checkNewRules(selected));
      invalid.addAll(checkConditions(selected, files, vocabulary));
    }
    invalid.removeIf(problem -> forbidden.stream().anyMatch(problem::hasPositionOf));

    List<RuleProblem> problems =
        new ArrayList<>(ConstructHints.explain(parts.folder(), parts.declarationProblems()));
    problems.addAll(forbidden);
    problems.addAll(RuleLint.checkUniqueNames(parts.folder()));
    problems.addAll(ConstructHints.explain(parts.folder(), invalid));
    InvalidRulesException.throwIfAny(problems);
    return files;
  }

  /** Assigns each parsed rule to the last part of its file that begins before it. */
  private static Map<String, List<String>> findRuleNames(
      List<Part> selected, Function<Part, String> keyOf, List<DescrResource> files) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    selected.forEach(part -> names.put(keyOf.apply(part), new ArrayList<>()));
    for (DescrResource file : files) {
      TreeMap<Integer, Part> partsByLine = new TreeMap<>();
      selected.stream()
          .filter(part -> part.file().name().equals(file.getSourcePath()))
          .forEach(part -> partsByLine.put(part.line(), part));
      for (RuleDescr rule : ((PackageDescr) file.getDescr()).getRules()) {
        Part part = Objects.requireNonNull(partsByLine.floorEntry(rule.getLine())).getValue();
        Objects.requireNonNull(names.get(keyOf.apply(part))).add(rule.getName());
      }
    }
    return names;
  }

  /**
   * Checks the number of rules, and that their names are unique.
   *
   * @throws InvalidRulesException with all problems that were found
   */
  public static void checkNames(RuleFolder folder) {
    InvalidRulesException.throwIfAny(RuleLint.checkUniqueNames(folder));
  }

  /** Returns whether classes, by their binary names, refer only to what rules may use. */
  public static boolean usesOnlyAllowedClasses(Map<String, byte[]> classes) {
    return ForbiddenReferenceCheck.allows(classes);
  }

  /** Rejects too many rules before any time is spent on them. */
  public static void checkCount(RuleFolder folder) {
    if (RuleCatalogue.of(folder).rules().size() > MAX_RULES) {
      checkNames(folder);
    }
  }

  /** Replaces the constants of tasks by their texts, and removes the declarations of facts. */
  static RuleFolder translate(RuleFolder folder) {
    RuleFolder current = DeclaredFacts.removeFrom(folder);
    return new RuleFolder(
        current.path(),
        current.files().stream()
            .map(file -> file.withText(TaskConstants.inline(file.text())))
            .toList());
  }

  /** Finds conditions that Drools accepts, but that are never true. */
  private static List<RuleProblem> checkConditions(
      RuleFolder folder, List<DescrResource> files, FactVocabulary facts) {
    List<RuleProblem> problems = new ArrayList<>();
    forEachFile(
        folder,
        files,
        (file, parsed) -> {
          ProblemLocator locator = new ProblemLocator(file);
          parsed.getRules().forEach(rule -> OopathCheck.check(rule, facts, locator, problems));
          parsed.getRules().forEach(rule -> ComparisonCheck.check(rule, facts, locator, problems));
          parsed.getRules().forEach(rule -> AccumulateCheck.check(rule, locator, problems));
          parsed.getRules().forEach(rule -> AlternativesCheck.check(rule, locator, problems));
          parsed.getRules().forEach(rule -> TimeZoneCheck.check(rule, facts, locator, problems));
          parsed.getRules().forEach(rule -> TaskCheck.check(rule, facts, locator, problems));
          parsed.getRules().forEach(rule -> PatternCheck.check(rule, facts, locator, problems));
          parsed
              .getRules()
              .forEach(rule -> VariableScopeCheck.check(rule, facts, locator, problems));
        });
    return problems;
  }

  /** Parses a directory, and calls a function for each file. Syntax errors are ignored. */
  static void forEachFile(RuleFolder folder, BiConsumer<RuleFile, PackageDescr> function) {
    forEachFile(folder, parse(folder, new ArrayList<>()), function);
  }

  /** Calls a function with the text and the parsed rules of each file. */
  static void forEachFile(
      RuleFolder folder, List<DescrResource> files, BiConsumer<RuleFile, PackageDescr> function) {
    for (DescrResource parsed : files) {
      for (RuleFile file : folder.files()) {
        if (file.name().equals(parsed.getSourcePath())) {
          function.accept(file, (PackageDescr) parsed.getDescr());
        }
      }
    }
  }

  static List<DescrResource> parse(RuleFolder folder, List<RuleProblem> problems) {
    return folder.files().stream()
        .map(file -> read(file, problems))
        .filter(Objects::nonNull)
        .toList();
  }

  static Stream<RuleDescr> rulesOf(List<DescrResource> files) {
    return files.stream().flatMap(file -> ((PackageDescr) file.getDescr()).getRules().stream());
  }

  /** Builds all parsed files together. */
  static void build(KnowledgeBuilderImpl builder, List<DescrResource> files) {
    CompositeKnowledgeBuilder batch = builder.batch();
    files.forEach(file -> batch.add(file, ResourceType.DESCR));
    batch.build();
  }

  /**
   * Configures a compilation without parallel steps. These would change the order and the names of
   * generated classes from run to run.
   *
   * @param vocabulary finds the facts
   */
  static KnowledgeBuilderConfigurationImpl builderConfiguration(FactVocabulary vocabulary) {
    Properties options = new Properties();
    options.setProperty(ParallelRulesBuildThresholdOption.PROPERTY_NAME, "-1");
    options.setProperty(ParallelLambdaExternalizationOption.PROPERTY_NAME, "false");
    return KnowledgeBuilderFactory.newKnowledgeBuilderConfiguration(
            options, vocabulary.classLoader())
        .as(KnowledgeBuilderConfigurationImpl.KEY);
  }

  /**
   * Generates Java from parsed files, and compiles it. The files cannot be used again.
   *
   * @param unchanged the names of rules whose conditions are not rewritten
   * @param artifact determines the names of the generated classes
   * @param errors receives the messages of Drools or of the Java compiler, which name no position
   */
  static CompiledRules compileParsed(
      List<DescrResource> files,
      List<String> unchanged,
      FactVocabulary vocabulary,
      String artifact,
      List<String> errors) {
    try {
      ModelBuilderImpl<PackageSources> builder =
          new ModelBuilderImpl<>(
              PackageSources::dumpSources,
              builderConfiguration(vocabulary),
              new ReleaseIdImpl("dev.drover", artifact, "1"),
              false);
      rulesOf(files)
          .filter(rule -> !unchanged.contains(rule.getName()))
          .forEach(ConditionRewriter::rewrite);
      build(builder, files);
      builder.getErrors().stream().map(KnowledgeBuilderError::getMessage).forEach(errors::add);
      return errors.isEmpty() ? compileSources(builder, vocabulary, errors) : CompiledRules.NONE;
    } catch (OutOfMemoryError noMistake) {
      throw noMistake;
    } catch (Throwable failure) { // some invalid rules end the compiler with an Error
      errors.add(failure.toString());
      return CompiledRules.NONE;
    }
  }

  private static CompiledRules compileSources(
      ModelBuilderImpl<PackageSources> builder, FactVocabulary vocabulary, List<String> errors) {
    MemoryFileSystem sources = new MemoryFileSystem();
    ModelWriter.Result model = new ModelWriter().writeModel(sources, builder.getPackageSources());
    for (String file : model.getSourceFiles()) {
      String source = new String(sources.getBytes(file), UTF_8);
      source =
          source.replace(
              EvaluationUtil.class.getName() + ".", ExactComparisons.class.getName() + ".");
      sources.write(file, source.getBytes(UTF_8));
    }
    MemoryFileSystem compiled = new MemoryFileSystem();
    CompilationResult result =
        JavaParserCompiler.getCompiler()
            .compile(
                model.getSourceFiles().toArray(String[]::new),
                sources,
                compiled,
                vocabulary.classLoader());
    Stream.of(result.getErrors()).map(CompilationProblem::getMessage).forEach(errors::add);
    Map<String, byte[]> classes = new TreeMap<>();
    compiled.getMap().forEach((path, bytes) -> classes.put(path.asClassName(), bytes));
    return new CompiledRules(List.copyOf(model.getModelFiles()), classes, Map.of());
  }

  /** Parses a file; returns null and adds to {@code problems} if that fails. */
  static @Nullable DescrResource read(RuleFile file, List<RuleProblem> problems) {
    DrlParser parser = new DrlParser(LanguageLevelOption.DRL6);
    PackageDescr parsed;
    try {
      parsed = parser.parse(false, file.text());
    } catch (DroolsParserException reportedBelow) {
      parsed = null;
    }
    if (parsed == null || parser.hasErrors()) {
      List<RuleProblem> missingEnds = MissingEndCheck.check(file);
      problems.addAll(
          missingEnds.isEmpty()
              ? CompilerErrorLocator.findParseProblems(file, parser.getErrors())
              : missingEnds);
      return null;
    }
    parsed.setNamespace(RuleCompiler.DRL_PACKAGE);
    for (RuleDescr rule : parsed.getRules()) {
      rule.setNamespace(RuleCompiler.DRL_PACKAGE);
      rule.addAttribute(
          new AttributeDescr("agenda-group", file.stage(), AttributeDescr.Type.STRING));
    }
    DescrResource resource = new DescrResource(parsed);
    // the path becomes part of the classes, which must not depend on the directory of the rules
    resource.setSourcePath(file.name());
    return resource;
  }
}
