package dev.drover.rules;

import dev.drover.format.Prose;
import dev.drover.format.SpellingSuggestion;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.drools.base.InitialFact;
import org.drools.base.base.ClassObjectType;
import org.drools.base.rule.EntryPointId;
import org.drools.core.common.EqualityKey;
import org.drools.core.common.InternalFactHandle;
import org.drools.core.common.ReteEvaluator;
import org.drools.core.common.TruthMaintenanceSystemFactory;
import org.drools.core.impl.InternalRuleBase;
import org.drools.core.reteoo.ObjectTypeNode;
import org.drools.tms.SimpleMode;
import org.drools.tms.TruthMaintenanceSystemEqualityKey;
import org.drools.tms.agenda.TruthMaintenanceSystemInternalMatch;
import org.drools.tms.beliefsystem.BeliefSet;
import org.jspecify.annotations.Nullable;
import org.kie.api.runtime.KieSession;
import org.kie.api.runtime.rule.Match;

/**
 * Runs the rules stage by stage on the facts of one decision. A session is not thread-safe.
 *
 * <p>Rules may fire in the order in which their facts were inserted. Callers therefore insert facts
 * in a fixed order.
 */
public final class RuleSession implements AutoCloseable {
  /** The number of rule firings that a session allows in any case. More count as endless rules. */
  static final int BASE_FIRING_LIMIT = 100_000;

  /** The number of further firings for each inserted fact. One or two are usual. */
  private static final int FIRINGS_PER_FACT = 20;

  /** So many firings take a few milliseconds. */
  private static final int FIRINGS_BETWEEN_CANCELLATION_CHECKS = 1000;

  /** Creates a problem with the file and line of a rule. */
  @FunctionalInterface
  interface ProblemFactory {
    /** Creates the problem of one rule. */
    RuleProblem create(
        String rule, CharSequence found, String expected, @Nullable String suggestion);
  }

  /**
   * Settings that tests change.
   *
   * @param ruleFilter accepts the names of rules that may fire
   * @param insertionOrder sorts facts that are inserted together
   */
  record SessionSettings(Predicate<String> ruleFilter, UnaryOperator<List<Object>> insertionOrder) {
    static final SessionSettings DEFAULT = new SessionSettings(rule -> true, facts -> facts);
  }

  /** The sessions whose rules are running, by thread. */
  private static final Map<Thread, RuleSession> RUNNING_SESSIONS = new ConcurrentHashMap<>();

  private final KieSession session;
  private final FactIndex factIndex = new FactIndex();
  private final DeferredPropagation.SessionMemory withheldFacts;
  private final List<String> stages;
  private final int baseFiringLimit;
  private final SessionSettings settings;
  private final ProblemFactory problemFactory;

  /** The number of firings by the name of the rule. */
  private final Map<String, int[]> firingCounts = new HashMap<>();

  /** The number of the latest fact that each stage has seen. */
  private final Map<String, Long> lastSeenFacts = new HashMap<>();

  private long insertedFacts;
  private long totalFirings;
  private long matches;
  private @Nullable Match lastMatch;

  private boolean isClosed;

  /**
   * Creates a session without facts.
   *
   * @param baseFiringLimit the number of firings that are allowed without any fact
   */
  RuleSession(
      KieSession session,
      DeferredPropagation propagation,
      List<String> stages,
      int baseFiringLimit,
      SessionSettings settings,
      ProblemFactory problemFactory) {
    this.session = session;
    this.withheldFacts = propagation.new SessionMemory(factIndex);
    session.addEventListener(factIndex);
    this.stages = stages;
    this.baseFiringLimit = baseFiringLimit;
    this.settings = settings;
    this.problemFactory = problemFactory;
  }

  /** Inserts facts in the order of the collection. */
  public void insertAll(Collection<?> facts) {
    insertedFacts += facts.size();
    settings.insertionOrder.apply(List.copyOf(facts)).forEach(session::insert);
  }

  /**
   * Fires the rules of a stage until no more match. A stage can fire again after new facts were
   * inserted.
   *
   * @param stage the directory of the stage, such as {@code 3-score}
   * @return the number of firings
   * @throws InvalidRulesException if the stage does not exist, or if its rules are endless or fail
   * @throws CancellationException if a {@link Cancellation} ends the decision
   */
  public int fireStage(String stage) {
    if (!stages.contains(stage)) {
      throw new InvalidRulesException(
          RuleProblem.of("rules", String.join("`, `", stages), "a stage `" + stage + "`", null));
    }
    session.getAgenda().getAgendaGroup(stage).setFocus();
    long remainingFirings = baseFiringLimit + FIRINGS_PER_FACT * insertedFacts - totalFirings;
    int count = fireAllRules((int) Math.min(remainingFirings, Integer.MAX_VALUE));
    if (Cancellation.isRequested()) {
      throw new CancellationException();
    }
    totalFirings += count;
    lastSeenFacts.put(stage, factIndex.lastId());
    if (count >= remainingFirings) {
      throw new InvalidRulesException(createEndlessProblem());
    }
    return count;
  }

  private int fireAllRules(int limit) {
    RUNNING_SESSIONS.put(Thread.currentThread(), this);
    try {
      return withheldFacts.run(session, () -> session.fireAllRules(this::acceptMatch, limit));
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError error) {
      RuleFailure failure = RuleFailure.of(error, session, lastMatch);
      InvalidRulesException explained =
          new InvalidRulesException(
              problemFactory.create(failure.rule(), failure.found(), failure.expected(), null));
      explained.initCause(error);
      throw explained;
    } finally {
      RUNNING_SESSIONS.remove(Thread.currentThread());
    }
  }

  /**
   * Creates a problem of the rule that another thread is running.
   *
   * @return null if the thread runs no rule
   */
  public static @Nullable RuleProblem findRunningRule(
      Thread thread, CharSequence found, String expected, String suggestion) {
    RuleSession running = RUNNING_SESSIONS.get(thread);
    String rule = running == null ? "" : RuleFailure.runningRule(running.session);
    return running == null || rule.isEmpty()
        ? null
        : running.problemFactory.create(rule, found, expected, suggestion);
  }

  /** Reports the rule that fired most often. */
  private RuleProblem createEndlessProblem() {
    Map.Entry<String, int[]> mostFired =
        Collections.max(
            firingCounts.entrySet(), Comparator.comparingInt(each -> each.getValue()[0]));
    Match match = lastMatch;
    String last = match == null ? "" : ", the last because of " + match.getObjects();
    return problemFactory.create(
        mostFired.getKey(),
        new Prose("%d firings%s".formatted(mostFired.getValue()[0], last)),
        "rules that terminate",
        "check whether it concludes a fact that makes it fire again");
  }

  private boolean acceptMatch(Match match) {
    if (++matches % FIRINGS_BETWEEN_CANCELLATION_CHECKS == 0 && Cancellation.isRequested()) {
      session.halt();
    }
    String rule = match.getRule().getName();
    boolean isEnabled = settings.ruleFilter.test(rule);
    if (isEnabled) {
      firingCounts.computeIfAbsent(rule, first -> new int[1])[0]++;
      lastMatch = match;
    }
    return isEnabled;
  }

  /** Returns a field of all facts of a class, in a set that the caller may change. */
  public <T, V> Set<V> values(Class<T> type, Function<T, V> field) {
    Set<V> values = new HashSet<>();
    for (T fact : facts(type)) {
      values.add(field.apply(fact));
    }
    return values;
  }

  /** Returns a field of all facts of a class by another field. Of equal keys, any one counts. */
  public <T, K, V> Map<K, V> index(Class<T> type, Function<T, K> key, Function<T, V> value) {
    return index(type, key, value, (earlier, later) -> later);
  }

  /** Returns a field of all facts of a class by another field, and merges those with equal keys. */
  public <T, K, V> Map<K, V> index(
      Class<T> type, Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
    Map<K, V> index = new HashMap<>();
    for (T fact : facts(type)) {
      index.merge(key.apply(fact), value.apply(fact), merge);
    }
    return index;
  }

  /** Returns all inserted and derived facts of a class, in no particular order. */
  public <T> List<T> facts(Class<T> type) {
    return factIndex.find(type);
  }

  /** Returns the facts that existed when a stage last ran. */
  public List<Object> factsSeenBy(String stage) {
    return factIndex.findUntil(lastSeenFacts.getOrDefault(stage, 0L));
  }

  /**
   * Creates a problem with the file and line of the rule behind a conclusion.
   *
   * @param found the wrong value
   */
  public RuleProblem createProblem(
      Conclusion conclusion, CharSequence found, String expected, @Nullable String suggestion) {
    return problemFactory.create(conclusion.rule(), found, expected, suggestion);
  }

  /** Creates a problem with the most similar name that exists. */
  public RuleProblem createUnknownNameProblem(
      Conclusion conclusion, String found, String expected, Set<String> knownNames) {
    return createProblem(conclusion, found, expected, suggestName(found, knownNames));
  }

  /** Returns a hint with the name that a rule probably means; null if none is similar. */
  public static @Nullable String suggestName(String found, Set<String> knownNames) {
    return SpellingSuggestion.hint(found, knownNames);
  }

  /** Returns whether a condition of any rule matches facts of a class. */
  public boolean isReadByRules(Class<?> type) {
    ObjectTypeNode entry =
        ((InternalRuleBase) session.getKieBase())
            .getRete()
            .getEntryPointNode(EntryPointId.DEFAULT)
            .getObjectTypeNodes()
            .get(new ClassObjectType(type));
    return entry != null && entry.getObjectSinkPropagator().size() > 0;
  }

  /**
   * Returns whether other facts of a class could have changed the conclusions so far. They could
   * not if each rule that reads them lacks a fact of another class.
   */
  public boolean mayDependOn(Class<?> type) {
    return withheldFacts.hasWakefulReader(type);
  }

  /** Returns whether the session can no longer be used. */
  public boolean isClosed() {
    return isClosed;
  }

  /** Returns the rule and facts behind each derived fact, in the order of derivation. */
  public List<Conclusion> conclusions() {
    return ConclusionReader.read(session);
  }

  /**
   * Returns the session to its pool. A second call does nothing, because it may be in use again.
   */
  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      session.dispose();
      factIndex.clear();
      withheldFacts.clear();
      lastMatch = null;
    }
  }

  /**
   * Reads from Drools which rule and which facts led to each derived fact. Only this class uses its
   * truth maintenance.
   */
  private static final class ConclusionReader {
    /**
     * A conclusion with the number of its fact. Numbers follow the order of derivation, which
     * Drools does not keep otherwise.
     */
    private record NumberedConclusion(long factNumber, Conclusion conclusion) {}

    private ConclusionReader() {}

    /**
     * Returns one entry for each derived fact and each match that supports it, in the order of
     * derivation.
     */
    static List<Conclusion> read(KieSession session) {
      List<NumberedConclusion> conclusions = new ArrayList<>();
      var truthMaintenance =
          TruthMaintenanceSystemFactory.get()
              .getOrCreateTruthMaintenanceSystem((ReteEvaluator) session);
      for (EqualityKey key : truthMaintenance.getEqualityKeys()) {
        InternalFactHandle handle = key.getLogicalFactHandle();
        BeliefSet<?> beliefs = ((TruthMaintenanceSystemEqualityKey) key).getBeliefSet();
        if (handle == null || beliefs == null) {
          continue;
        }
        for (SimpleMode mode = (SimpleMode) beliefs.getFirst();
            mode != null;
            mode = mode.getNext()) {
          conclusions.add(
              new NumberedConclusion(
                  handle.getId(),
                  toConclusion(handle.getObject(), mode.getObject().getJustifier())));
        }
      }
      conclusions.sort(Comparator.comparingLong(NumberedConclusion::factNumber));
      return conclusions.stream().map(NumberedConclusion::conclusion).toList();
    }

    private static Conclusion toConclusion(
        Object fact, TruthMaintenanceSystemInternalMatch<?> match) {
      List<Object> sources =
          match.getObjects().stream().filter(source -> !(source instanceof InitialFact)).toList();
      return new Conclusion(fact, match.getRule().getName(), sources);
    }
  }
}
