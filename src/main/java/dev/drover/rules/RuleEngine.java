package dev.drover.rules;

import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.compiler.RuleCompiler;
import dev.drover.rules.compiler.RuleCompiler.Strictness;
import dev.drover.rules.compiler.RuleConditions;
import dev.drover.rules.compiler.RuleConditions.WrittenCondition;
import dev.drover.rules.compiler.RuleParts;
import dev.drover.rules.compiler.ShadowedFacts;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.kie.api.KieBase;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.KieSessionsPool;

/**
 * Holds compiled rules and opens sessions on them. Loading is slow and opening a session is fast,
 * so one engine is shared. Any number of sessions may be open at the same time.
 */
public final class RuleEngine {
  private static final int SESSIONS_BEFORE_POOL = 4;
  private static final int WARM_UP_PARTS = 12;

  /** The engines that {@link #load(Path)} has returned. This map keeps none of them in memory. */
  private static final Map<RuleFolder, WeakReference<RuleEngine>> ENGINES_IN_USE =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final Loaded loaded;
  private final Network network;
  private final RuleFolder folder;
  private final List<String> stages;
  private final RuleSession.SessionSettings settings;
  private final AtomicInteger openedSessions = new AtomicInteger();

  // Loading the checks takes long, and must delay neither a decision nor the status.
  private final Object poolLock = new Object();
  private final Object diagnosisLock = new Object();

  private volatile @Nullable KieSessionsPool sessionPool;
  private volatile @Nullable RuleCatalogue catalogue;
  private @Nullable RuleEngine checks;
  private @Nullable RuleEngine diagnosis;
  private @Nullable Set<String> checkIds;

  /** The network of some rules, on which sessions are opened. */
  private record Network(KieBase base, DeferredPropagation propagation) {}

  /** What the engines for decisions and for checks share. */
  private record Loaded(
      RuleModelLoader models,
      ClassLoader factLoader,
      @Nullable RuleCoverage coverage,
      RuleFolder folder,
      boolean isPackaged,
      List<CompiledRules> compilations) {
    Network buildNetwork(Predicate<String> stages) {
      RuleModels rules = models.load(stages);
      try {
        KieBase base = rules.build(coverage);
        return new Network(base, new DeferredPropagation(base));
      } catch (RuntimeException failure) {
        RuleDescription rule =
            rules
                .findUnbuildable()
                .flatMap(RuleCatalogue.of(folder)::find)
                .orElseThrow(() -> failure);
        throw new InvalidRulesException(
            RuleCompiler.describeFailure(
                folder.displayPath(rule.file()), rule.line(), rule.name(), failure));
      }
    }

    Class<?> loadFact(String className) {
      try {
        return factLoader.loadClass(className);
      } catch (ClassNotFoundException missing) {
        throw new IllegalStateException("compiled rules without " + className, missing);
      }
    }
  }

  private RuleEngine(Loaded loaded) {
    this(
        loaded,
        loaded.buildNetwork(stage -> !StageNames.onlyReports(stage)),
        settings(loaded.coverage));
  }

  private RuleEngine(Loaded loaded, Network network, RuleSession.SessionSettings settings) {
    this.loaded = loaded;
    this.network = network;
    this.folder = loaded.folder;
    this.stages = folder.stages();
    this.settings = settings;
  }

  /**
   * Loads the rules of a directory, and compiles them if necessary. If an engine with the same
   * paths and texts is still in use, that one is returned.
   *
   * @param rulesDir a directory of stages ({@code 3-score/}), each with rule files ({@code
   *     location.drl})
   * @throws InvalidRulesException if the directory or a rule in it cannot be used
   */
  public static RuleEngine load(Path rulesDir) {
    return loadUnsaved(rulesDir, Map.of());
  }

  /** Like {@link #load(Path)}, with the texts that an editor has not saved yet. */
  public static RuleEngine loadUnsaved(Path rulesDir, Map<String, String> unsaved) {
    return RuleDirectory.load(rulesDir, unsaved, RuleEngine::load);
  }

  /** Like {@link #load(Path)}, for rules that were already read. */
  public static RuleEngine load(RuleFolder folder) {
    RuleEngine known = findInUse(folder);
    return known != null ? known : share(load(folder, RuleCache.forCurrentUser(), null));
  }

  private static @Nullable RuleEngine findInUse(RuleFolder folder) {
    WeakReference<RuleEngine> engine = ENGINES_IN_USE.get(folder);
    return engine == null ? null : engine.get();
  }

  /** Registers a new engine, unless another thread has loaded the same rules meanwhile. */
  private static synchronized RuleEngine share(RuleEngine engine) {
    RuleEngine known = findInUse(engine.folder);
    if (known != null) {
      return known;
    }
    // An equal key would stay, and the entry would not last as long as the engine.
    ENGINES_IN_USE.remove(engine.folder);
    ENGINES_IN_USE.put(engine.folder, new WeakReference<>(engine));
    return engine;
  }

  public static RuleEngine load(Path rulesDir, @Nullable RuleCache cache) {
    return loadReusing(rulesDir, cache, List.of());
  }

  /** Like {@link #load(Path)}, with the {@link #compilations} of another machine. */
  public static RuleEngine loadReusing(Path rulesDir, List<CompiledRules> received) {
    return loadReusing(rulesDir, RuleCache.forCurrentUser(), received);
  }

  private static RuleEngine loadReusing(
      Path rulesDir, @Nullable RuleCache cache, List<CompiledRules> received) {
    return RuleDirectory.load(rulesDir, Map.of(), folder -> load(folder, cache, null, received));
  }

  /** Loads the rules of a directory, and records which of them fire. Decisions then take longer. */
  public static RuleEngine loadWithCoverage(Path rulesDir, RuleCoverage coverage) {
    return RuleDirectory.load(
        rulesDir, Map.of(), folder -> load(folder, RuleCache.forCurrentUser(), coverage));
  }

  private static RuleEngine load(
      RuleFolder folder, @Nullable RuleCache cache, @Nullable RuleCoverage coverage) {
    return load(folder, cache, coverage, List.of());
  }

  private static RuleEngine load(
      RuleFolder folder,
      @Nullable RuleCache cache,
      @Nullable RuleCoverage coverage,
      List<CompiledRules> received) {
    PrecompiledRules packaged = PrecompiledRules.find();
    if (packaged != null && packaged.wereCompiledFrom(folder)) {
      RuleModelLoader models = stages -> RuleModels.precompiled(packaged, stages);
      return new RuleEngine(
          new Loaded(models, RuleEngine.class.getClassLoader(), coverage, folder, true, List.of()));
    }
    return fromCompiledRules(
        IncrementalCompiler.load(folder, Strictness.NEW_RULES, packaged, cache, received),
        folder,
        coverage);
  }

  /**
   * Loads rules that the cluster has accepted before, after their migration. Problems that this
   * release would reject are only reported, if the rules still compile.
   *
   * @param warnings receives each problem that this release would reject
   * @throws InvalidRulesException if the rules cannot be used at all
   */
  public static RuleEngine loadAccepted(Path rulesDir, Consumer<RuleProblem> warnings) {
    return loadAccepted(rulesDir, RuleCache.forCurrentUser(), warnings);
  }

  /**
   * Like {@link #loadAccepted(Path, Consumer)}, with the {@link #compilations} of another machine.
   */
  public static RuleEngine loadAcceptedReusing(
      Path rulesDir, List<CompiledRules> received, Consumer<RuleProblem> warnings) {
    return loadAccepted(rulesDir, RuleCache.forCurrentUser(), received, warnings);
  }

  static RuleEngine loadAccepted(
      Path rulesDir, @Nullable RuleCache cache, Consumer<RuleProblem> warnings) {
    return loadAccepted(rulesDir, cache, List.of(), warnings);
  }

  private static RuleEngine loadAccepted(
      Path rulesDir,
      @Nullable RuleCache cache,
      List<CompiledRules> received,
      Consumer<RuleProblem> warnings) {
    try {
      return loadReusing(rulesDir, cache, received);
    } catch (InvalidRulesException rejected) {
      RuleFolder folder = RuleFolder.readAccepted(rulesDir);
      IncrementalCompiler.Result compiled =
          IncrementalCompiler.load(
              folder, Strictness.ACCEPTED_RULES, PrecompiledRules.find(), cache, received);
      rejected.problems().forEach(warnings);
      return fromCompiledRules(compiled, folder, null);
    }
  }

  /**
   * Compiles a few rules of a directory and discards the result. Java has then loaded the compiler,
   * so that the next edit takes a fraction of the time.
   *
   * @throws InvalidRulesException if these rules are invalid
   */
  public static void warmUpCompiler(Path rulesDir) {
    RuleParts parts = new RuleParts(RuleFolder.read(rulesDir));
    int distance = Math.max(1, parts.all().size() / WARM_UP_PARTS);
    List<RuleParts.Part> sample =
        IntStream.range(0, parts.all().size())
            .filter(index -> index % distance == 0)
            .mapToObj(parts.all()::get)
            .toList();
    RuleCompiler.compile(parts, sample, RuleParts.Part::id, Strictness.NEW_RULES);
  }

  /** Lists the rules. The first call reads them from the text of the files. */
  public RuleCatalogue catalogue() {
    RuleCatalogue known = catalogue;
    if (known == null) {
      known = RuleCatalogue.of(folder);
      catalogue = known;
    }
    return known;
  }

  /** Returns the classes of the rules that are not precompiled. */
  public List<CompiledRules> compilations() {
    return loaded.compilations;
  }

  /** Returns whether these are the built-in rules, unchanged. */
  public boolean isPackaged() {
    return loaded.isPackaged;
  }

  /** Opens a session without facts. */
  public RuleSession openSession() {
    return openSession(RuleSession.BASE_FIRING_LIMIT);
  }

  RuleSession openSession(int baseFiringLimit) {
    return new RuleSession(
        newSession(),
        network.propagation(),
        stages,
        baseFiringLimit,
        settings,
        this::createProblem);
  }

  /** Creates a problem at the text in a rule that was found wrong, or at the rule's name. */
  private RuleProblem createProblem(
      String rule, CharSequence found, String expected, @Nullable String suggestion) {
    RuleDescription description = catalogue().find(rule).orElse(null);
    if (description == null) {
      return RuleProblem.of(folder.path().toString(), found, expected, suggestion);
    }
    int offset = Math.max(0, description.text().indexOf(found.toString()));
    int linesBefore =
        (int) description.text().substring(0, offset).chars().filter(c -> c == '\n').count();
    return new RuleProblem(
        folder.displayPath(description.file()),
        description.line() + linesBefore,
        0,
        rule,
        found,
        expected,
        suggestion);
  }

  /**
   * Creates a session, or reuses the memory layout of a closed one. Creating that layout takes an
   * eighth of the time of a small decision. The pool only pays off after a few sessions, which a
   * short command does not open.
   */
  private KieSession newSession() {
    if (openedSessions.incrementAndGet() <= SESSIONS_BEFORE_POOL) {
      return network.base().newKieSession();
    }
    KieSessionsPool pool = sessionPool;
    if (pool == null) {
      synchronized (poolLock) {
        pool = sessionPool == null ? network.base().newKieSessionsPool(1) : sessionPool;
        sessionPool = pool;
      }
    }
    return pool.newKieSession();
  }

  /**
   * Returns the same rules with other settings, for tests of single rules and of insertion order.
   */
  RuleEngine withSettings(RuleSession.SessionSettings settings) {
    return new RuleEngine(loaded, network, settings);
  }

  /**
   * Returns an engine in which only one of these rules fires, whatever its stage. That counts for
   * the coverage only in the stage that no scenario runs.
   */
  public RuleEngine withOnly(RuleDescription rule) {
    RuleEngine engine =
        switch (rule.stage()) {
          case StageNames.VERIFY -> checks();
          case StageNames.DIAGNOSE -> diagnosis().orElseThrow();
          default -> this;
        };
    Predicate<String> fires =
        rule.stage().equals(StageNames.DIAGNOSE)
            ? name -> RuleCoverage.belongsTo(name, rule) && settings.ruleFilter().test(name)
            : rule.name()::equals;
    return engine.withSettings(new RuleSession.SessionSettings(fires, settings.insertionOrder()));
  }

  /** Returns the rules that a user has added or edited. */
  public List<RuleDescription> ownRules() {
    return isPackaged() ? List.of() : catalogue().rulesNotIn(BuiltInRules.read());
  }

  /** Returns the files that a user has added or edited. */
  public List<RuleFolder.RuleFile> ownFiles() {
    if (isPackaged()) {
      return List.of();
    }
    Set<String> builtIn = Set.copyOf(BuiltInRules.read().textsByName().values());
    return folder.files().stream().filter(file -> !builtIn.contains(file.text())).toList();
  }

  /** Returns an engine in which a rule never fires. Nothing is compiled for that. */
  public RuleEngine withDisabled(RuleDescription rule) {
    Predicate<String> fires =
        name -> !RuleCoverage.belongsTo(name, rule) && settings.ruleFilter().test(name);
    return withSettings(new RuleSession.SessionSettings(fires, settings.insertionOrder()));
  }

  /** Returns the file and line of a rule. */
  public String positionOf(RuleDescription rule) {
    return folder.displayPath(rule.file()) + ":" + rule.line();
  }

  /** Returns the conditions of a rule as they are written. */
  public List<WrittenCondition> conditionsOf(RuleDescription rule) {
    RuleFolder file = new RuleFolder(folder.path(), folder.findFile(rule.file()).stream().toList());
    return RuleConditions.read(file).getOrDefault(rule.name(), List.of());
  }

  /** Returns what matches one of these rules against facts. */
  public RuleMatcher matcherOf(RuleDescription rule) {
    RuleModels models = loaded.models.load(rule.stage()::equals);
    return new RuleMatcher(
        Objects.requireNonNull(models.byName().get(rule.name())), models.loader());
  }

  /** Returns the class of each fact that the rules declare, by its name in the declaration. */
  public Map<String, Class<?>> declaredFacts() {
    Map<String, Class<?>> classes = new HashMap<>();
    ShadowedFacts.findClassNames(folder)
        .forEach((name, className) -> classes.put(name, loaded.loadFact(className)));
    return classes;
  }

  static RuleEngine fromCompiledRules(
      IncrementalCompiler.Result rules, RuleFolder folder, @Nullable RuleCoverage coverage) {
    return new RuleEngine(
        new Loaded(
            rules.models(), rules.factLoader(), coverage, folder, false, rules.compilations()));
  }

  /**
   * Returns the engine for the checks of {@code cluster verify}. They have a network of their own,
   * so that they do not slow down decisions. A copy of the rules without checks uses the built-in
   * ones.
   */
  public synchronized RuleEngine checks() {
    if (checks == null
        && !stages.contains(StageNames.VERIFY)
        && BuiltInRules.read().stages().contains(StageNames.VERIFY)) {
      checks = load(BuiltInRules.path()).checks();
    }
    if (checks == null) {
      checks = new RuleEngine(loaded, loaded.buildNetwork(StageNames.VERIFY::equals), settings);
    }
    return checks;
  }

  /**
   * Returns the engine for the problems of {@code status}; empty if these rules lack that stage.
   */
  public Optional<RuleEngine> diagnosis() {
    synchronized (diagnosisLock) {
      if (diagnosis == null && stages.contains(StageNames.DIAGNOSE)) {
        diagnosis =
            new RuleEngine(loaded, loaded.buildNetwork(StageNames.DIAGNOSE::equals), settings);
      }
      return Optional.ofNullable(diagnosis);
    }
  }

  /** Returns the ids of all checks, including built-in ones that these rules do without. */
  public synchronized Set<String> checkIds() {
    if (checkIds == null) {
      Set<String> ids = new HashSet<>(catalogue().checkIds());
      ids.addAll(RuleCatalogue.of(BuiltInRules.read()).checkIds());
      checkIds = Set.copyOf(ids);
    }
    return checkIds;
  }

  private static RuleSession.SessionSettings settings(@Nullable RuleCoverage coverage) {
    return coverage == null
        ? RuleSession.SessionSettings.DEFAULT
        : new RuleSession.SessionSettings(coverage::recordMatch, facts -> facts);
  }
}
