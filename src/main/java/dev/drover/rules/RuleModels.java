package dev.drover.rules;

import dev.drover.rules.RulePrecompiler.PrecompiledRules;
import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.StageNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.drools.core.impl.RuleBaseFactory;
import org.drools.model.AccumulatePattern;
import org.drools.model.Condition;
import org.drools.model.Constraint;
import org.drools.model.Model;
import org.drools.model.Pattern;
import org.drools.model.Rule;
import org.drools.model.constraints.AbstractSingleConstraint;
import org.drools.model.impl.ModelImpl;
import org.drools.model.index.AlphaIndexImpl;
import org.drools.modelcompiler.KieBaseBuilder;
import org.jspecify.annotations.Nullable;
import org.kie.api.KieBase;

/**
 * Holds the descriptions of compiled rules, from which Drools builds its network.
 *
 * @param rules the rules in the order of their files, which is the order in which they fire
 * @param loader finds the classes of the rules, and the facts that they declare
 */
record RuleModels(List<Rule> rules, ClassLoader loader) {
  static RuleModels precompiled(PrecompiledRules packaged) {
    return load(packaged.modelClasses(), RuleModels.class.getClassLoader());
  }

  static RuleModels compiled(CompiledRules compiled) {
    return load(compiled.modelClasses(), new RuleClassLoader(compiled.classes()));
  }

  private static RuleModels load(List<String> modelClasses, ClassLoader loader) {
    List<Rule> rules = new ArrayList<>();
    for (String name : modelClasses) {
      try {
        Model model = (Model) loader.loadClass(name).getDeclaredConstructor().newInstance();
        rules.addAll(model.getRules());
      } catch (ReflectiveOperationException notLoaded) {
        throw new IllegalStateException("compiled rules without " + name, notLoaded);
      }
    }
    return new RuleModels(rules, loader);
  }

  /** Adds the precompiled rules of those files of a directory that were not edited. */
  RuleModels withUnchangedFiles(RuleFolder folder, PrecompiledRules packaged) {
    Set<String> unchangedFiles =
        folder.files().stream()
            .filter(packaged::contains)
            .map(RuleFile::name)
            .collect(Collectors.toSet());
    if (unchangedFiles.isEmpty()) {
      return this;
    }
    Map<String, Integer> positions = new HashMap<>();
    Set<String> unchangedRules = new HashSet<>();
    for (RuleDescription rule : RuleCatalogue.of(folder).rules()) {
      positions.put(rule.name(), positions.size());
      if (unchangedFiles.contains(rule.file())) {
        unchangedRules.add(rule.name());
      }
    }
    Stream<Rule> unchanged =
        precompiled(packaged).rules.stream()
            .filter(rule -> unchangedRules.contains(rule.getName()));
    return new RuleModels(
        Stream.concat(unchanged, rules.stream())
            .sorted(
                Comparator.comparing(
                    rule -> positions.getOrDefault(rule.getName(), positions.size())))
            .toList(),
        loader);
  }

  /** Returns only the checks of {@code cluster verify}, or only the other rules. */
  RuleModels select(boolean checks) {
    return new RuleModels(
        rules.stream()
            .filter(
                rule ->
                    StageNames.VERIFY.equals(rule.getAttribute(Rule.Attribute.AGENDA_GROUP))
                        == checks)
            .toList(),
        loader);
  }

  /**
   * Builds the network.
   *
   * @param coverage adds rules that record which conditions are true; null for none
   */
  KieBase build(@Nullable RuleCoverage coverage) {
    rules.forEach(new ConditionIndexRepair()::repair);
    Model model = new ModelImpl().withRules(rules);
    return KieBaseBuilder.createKieBaseFromModel(
        coverage == null ? List.of(model) : List.of(model, coverage.createCompanions(model)),
        RuleBaseFactory.newKnowledgeBaseConfiguration(new Properties(), loader));
  }

  /**
   * Loads the classes of one rule set before those of its parent. Each rule set needs its own
   * loader, because all rule sets use the same names for generated classes.
   */
  private static final class RuleClassLoader extends ClassLoader {
    static {
      registerAsParallelCapable();
    }

    private final Map<String, byte[]> classes;

    RuleClassLoader(Map<String, byte[]> classes) {
      super(RuleClassLoader.class.getClassLoader());
      this.classes = classes;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      byte[] bytes = classes.get(name);
      if (bytes == null) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : defineClass(name, bytes, 0, bytes.length);
      }
    }
  }

  /**
   * Works around an index of Drools that can lose conditions.
   *
   * <p>Drools indexes the conditions {@code field == constant} of all rules by their constant, and
   * keeps only one condition for each constant. It treats {@code value == "true"} and {@code value
   * == true} as the same constant, so that only the later of these conditions would ever be true.
   */
  private static final class ConditionIndexRepair {
    /** The id of the first condition for each fact, field and constant. */
    private final Map<List<Object>, String> firstConditions = new HashMap<>();

    /** Removes all but the first of such conditions from the index, so that each is evaluated. */
    void repair(Rule rule) {
      repair(rule.getView());
    }

    private void repair(Condition condition) {
      if (condition instanceof Pattern<?> pattern) {
        repair(pattern.getPatternVariable().getType(), pattern.getConstraint());
      }
      if (condition instanceof AccumulatePattern<?> accumulate
          && accumulate.getCondition() != null) {
        repair(accumulate.getCondition());
      }
      condition.getSubConditions().forEach(this::repair);
    }

    private void repair(Class<?> fact, Constraint constraint) {
      if (constraint instanceof AbstractSingleConstraint single
          && single.getIndex() instanceof AlphaIndexImpl<?, ?> index
          && index.getRightValue() != null) {
        List<Object> place =
            List.of(fact, index.getIndexId(), index.getConstraintType(), index.getRightValue());
        String known = firstConditions.putIfAbsent(place, single.getExprId());
        if (known != null && !known.equals(single.getExprId())) {
          single.setIndex(null);
        }
      }
      constraint.getChildren().forEach(child -> repair(fact, child));
    }
  }
}
