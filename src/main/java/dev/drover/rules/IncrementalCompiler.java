package dev.drover.rules;

import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.compiler.RuleClassLoader;
import dev.drover.rules.compiler.RuleCompiler;
import dev.drover.rules.compiler.RuleCompiler.Strictness;
import dev.drover.rules.compiler.RuleParts;
import dev.drover.rules.compiler.RuleParts.Part;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleFolder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.drools.model.Rule;
import org.jspecify.annotations.Nullable;

/**
 * Assembles the rules of a directory from the precompiled rules and those in the cache, and
 * compiles only the others. These are compiled together, and become one entry of the cache.
 */
final class IncrementalCompiler {
  /** Allows one compilation at a time. A second caller then finds the same rules in the cache. */
  private static final Lock COMPILE_LOCK = new ReentrantLock();

  /**
   * The rules of a directory.
   *
   * @param factLoader finds the facts that the rules declare
   * @param compiledRules the names of the rules that had to be compiled
   * @param compilations the classes of all rules that are not precompiled
   */
  record Result(
      RuleModelLoader models,
      ClassLoader factLoader,
      List<String> compiledRules,
      List<CompiledRules> compilations) {}

  /**
   * A rule of the directory.
   *
   * @param compiled null if the rule is precompiled
   */
  private record ListedRule(String name, String stage, @Nullable Rule compiled) {}

  /** Combines the rules that were compiled here with precompiled ones, which it loads on demand. */
  private static final class MixedRules implements RuleModelLoader {
    private final List<ListedRule> rules;
    private final @Nullable PrecompiledRules packaged;
    private final ClassLoader factLoader;

    MixedRules(
        List<ListedRule> rules, @Nullable PrecompiledRules packaged, ClassLoader factLoader) {
      this.rules = rules;
      this.packaged = packaged;
      this.factLoader = factLoader;
    }

    @Override
    public RuleModels load(Predicate<String> stages) {
      List<ListedRule> selected = rules.stream().filter(rule -> stages.test(rule.stage)).toList();
      Map<String, Rule> precompiled =
          packaged != null && selected.stream().anyMatch(rule -> rule.compiled == null)
              ? RuleModels.precompiled(packaged, stages).byName()
              : Map.of();
      List<Rule> models = new ArrayList<>();
      for (ListedRule rule : selected) {
        Rule model = rule.compiled == null ? precompiled.get(rule.name) : rule.compiled;
        models.add(Objects.requireNonNull(model, rule.name));
      }
      return new RuleModels(models, factLoader);
    }
  }

  private final RuleParts parts;
  private final Strictness strictness;
  private final @Nullable PrecompiledRules packaged;
  private final @Nullable RuleCache cache;
  private final Map<String, List<String>> precompiledNames;

  /** Finds the declared facts, which the rules of all compilations must share. */
  private final ClassLoader factLoader;

  /** The rules of each part that is not precompiled, by its {@link #key}. */
  private final Map<String, List<Rule>> rulesByKey = new HashMap<>();

  private IncrementalCompiler(
      RuleFolder folder,
      Strictness strictness,
      @Nullable PrecompiledRules packaged,
      @Nullable RuleCache cache) {
    this.parts = new RuleParts(folder);
    this.strictness = strictness;
    this.packaged = packaged;
    this.cache = packaged == null ? null : cache;
    precompiledNames = packaged == null ? Map.of() : packaged.ruleNames();
    Map<String, byte[]> ownFacts = new HashMap<>(parts.declaredFacts());
    ownFacts.values().removeIf(type -> precompiledNames.containsKey(RuleParts.hash(type)));
    factLoader = new RuleClassLoader(ownFacts, IncrementalCompiler.class.getClassLoader());
  }

  /**
   * Loads the rules of a directory.
   *
   * @param packaged null during the build, when there are no precompiled rules yet
   * @throws InvalidRulesException with all problems that were found
   */
  static Result load(
      RuleFolder folder,
      Strictness strictness,
      @Nullable PrecompiledRules packaged,
      @Nullable RuleCache cache) {
    return load(folder, strictness, packaged, cache, List.of());
  }

  /**
   * Does the same, and also uses what another machine has compiled.
   *
   * @param received compilations, of which those are ignored that do not fit the rules
   */
  static Result load(
      RuleFolder folder,
      Strictness strictness,
      @Nullable PrecompiledRules packaged,
      @Nullable RuleCache cache,
      List<CompiledRules> received) {
    return new IncrementalCompiler(folder, strictness, packaged, cache).load(received);
  }

  private Result load(List<CompiledRules> received) {
    List<Part> edited = parts.all().stream().filter(part -> !isPrecompiled(part)).toList();
    List<CompiledRules> compilations = new ArrayList<>();
    CompiledRules compiled = CompiledRules.NONE;
    if (!edited.isEmpty() || !parts.declarationProblems().isEmpty()) {
      RuleCompiler.checkCount(parts.folder());
      COMPILE_LOCK.lock();
      try {
        if (cache != null) {
          compilations.addAll(
              cache.findAll(edited.stream().map(this::key).collect(Collectors.toSet())));
        }
        for (CompiledRules other : received) {
          if (isUsable(other, findMissing(edited, compilations))) {
            store(other);
            compilations.add(other);
          }
        }
        List<Part> missing = findMissing(edited, compilations);
        if (!missing.isEmpty() || !parts.declarationProblems().isEmpty()) {
          compiled = RuleCompiler.compile(parts, missing, this::key, strictness);
          store(compiled);
          compilations.add(compiled);
        }
      } finally {
        COMPILE_LOCK.unlock();
      }
    }
    compilations.forEach(this::add);
    List<ListedRule> rules = listRules();
    return new Result(
        new MixedRules(rules, packaged, factLoader),
        factLoader,
        compiled.ruleNames().values().stream().flatMap(List::stream).toList(),
        compilations);
  }

  private List<Part> findMissing(List<Part> edited, List<CompiledRules> compilations) {
    Set<String> found =
        compilations.stream()
            .flatMap(entry -> entry.ruleNames().keySet().stream())
            .collect(Collectors.toSet());
    return edited.stream().filter(part -> !found.contains(key(part))).toList();
  }

  /** Classes from another machine may use no more of Java than those that are compiled here. */
  private boolean isUsable(CompiledRules received, List<Part> missing) {
    return missing.stream().map(this::key).anyMatch(received.ruleNames()::containsKey)
        && RuleCompiler.usesOnlyAllowedClasses(withoutCurrentFacts(received));
  }

  private void store(CompiledRules compiled) {
    if (cache != null) {
      String keys = String.join(" ", compiled.ruleNames().keySet());
      cache.store(RuleParts.hash(keys.getBytes(StandardCharsets.UTF_8)), compiled);
    }
  }

  private boolean isPrecompiled(Part part) {
    return precompiledNames.containsKey(part.id());
  }

  private String key(Part part) {
    if (isPrecompiled(part)) {
      return part.id();
    }
    String compatibilityHash = packaged == null ? "" : packaged.compatibilityHash();
    return parts.cacheKey(part, strictness + " " + compatibilityHash);
  }

  /**
   * Returns the classes of one compilation. It keeps its own class of a fact whose declaration has
   * changed since, for rules that are no longer selected.
   */
  private Map<String, byte[]> withoutCurrentFacts(CompiledRules compiled) {
    Map<String, byte[]> classes = new HashMap<>(compiled.classes());
    parts
        .declaredFacts()
        .forEach((name, current) ->
            classes.computeIfPresent(
                name, (same, own) -> Arrays.equals(own, current) ? null : own));
    return classes;
  }

  /** Adds the rules of one compilation. */
  private void add(CompiledRules compiled) {
    Map<String, byte[]> classes = withoutCurrentFacts(compiled);
    Map<String, Rule> byName =
        RuleModels.load(compiled.modelClasses(), new RuleClassLoader(classes, factLoader)).byName();
    compiled
        .ruleNames()
        .forEach((key, names) ->
            rulesByKey.putIfAbsent(
                key,
                names.stream()
                    .map(name -> Objects.requireNonNull(byName.get(name), name))
                    .toList()));
  }

  /** Returns the rules in the order of their files. */
  private List<ListedRule> listRules() {
    List<ListedRule> rules = new ArrayList<>();
    for (Part part : parts.all()) {
      String stage = part.file().stage();
      List<String> names = precompiledNames.get(part.id());
      if (names != null) {
        names.forEach(name -> rules.add(new ListedRule(name, stage, null)));
      } else {
        Objects.requireNonNull(rulesByKey.get(key(part)))
            .forEach(rule -> rules.add(new ListedRule(rule.getName(), stage, rule)));
      }
    }
    if (rules.size() > RuleCompiler.MAX_RULES
        || rules.stream().map(ListedRule::name).distinct().count() < rules.size()) {
      RuleCompiler.checkNames(parts.folder());
    }
    return rules;
  }
}
