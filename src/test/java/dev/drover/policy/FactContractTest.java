package dev.drover.policy;

import static dev.drover.rules.source.StageNames.ACT;
import static dev.drover.rules.source.StageNames.ASSESS;
import static dev.drover.rules.source.StageNames.EXECUTE;
import static dev.drover.rules.source.StageNames.FENCE;
import static dev.drover.rules.source.StageNames.ORDER;
import static dev.drover.rules.source.StageNames.PLACE;
import static dev.drover.rules.source.StageNames.SCORE;
import static dev.drover.rules.source.StageNames.VERIFY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.ResourceKind;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.contract.InstanceId;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.TestRuleEngines;
import dev.drover.rules.compiler.FactVocabulary;
import dev.drover.rules.compiler.SuspiciousRuleFinder;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactContract;
import dev.drover.rules.source.FactContract.Kind;
import dev.drover.rules.source.FactExample;
import dev.drover.rules.source.FactUse;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleSourceText;
import dev.drover.rules.source.StageNames;
import dev.drover.scheduler.Scheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the annotations of the facts with what the scheduler and the rules do. */
class FactContractTest {
  private static final Path SCHEDULER = Path.of("src/main/java/dev/drover/scheduler");
  private static final Pattern READ = Pattern.compile("\\b([A-Z]\\w+)\\.class\\b");
  private static final Pattern CREATED = Pattern.compile("\\bnew ([A-Z]\\w+)\\(");
  private static final Pattern FACT_WITH_FIELDS = Pattern.compile("^(\\w+)\\[([^\\[]*)");
  private static final Pattern FIELD = Pattern.compile("(\\w+)=([^,\\]]*)");
  private static final List<FactDescription> FACTS = FactCatalogue.load().facts();
  private static final Map<String, FactContract> CONTRACTS =
      FACTS.stream().collect(Collectors.toMap(FactDescription::name, FactDescription::contract));

  /** The stage after which a class reads facts, or one fact; all others do so at the end. */
  private static final Map<String, String> READ_AFTER =
      Map.ofEntries(
          Map.entry("EvaluatedHistories", ASSESS),
          Map.entry("FailureFallback", ASSESS),
          // Built-in rules read this fact too, and its released stage is theirs.
          Map.entry("FailureFallback ToleratedFailure", FENCE),
          Map.entry("HistoryEvaluator", ASSESS),
          Map.entry("HistoryReadOrder", ASSESS),
          Map.entry("DecisionStages", ASSESS),
          Map.entry("DecisionStages HeldWithoutFencing", FENCE),
          Map.entry("ResourceStateBuilder", FENCE),
          Map.entry("NodeAssessor", FENCE),
          Map.entry("FencingDeviceFacts", FENCE),
          Map.entry("AssessmentBuilder", FENCE),
          Map.entry("WaitFacts Active", FENCE),
          Map.entry("PolicyGuard Active", FENCE),
          Map.entry("WaitFacts BanUntil", PLACE),
          Map.entry("CapacityAmounts", PLACE),
          Map.entry("PlacementInputBuilder", PLACE),
          Map.entry("PreferenceReader", PLACE),
          Map.entry("ConstraintFacts", PLACE),
          Map.entry("Prerequisites DependsOn", ORDER),
          Map.entry("CheckRunner", VERIFY),
          Map.entry("CheckRunner SwitchoverVerdict", StageNames.DIAGNOSE),
          Map.entry("CheckRunner ClusterProblem", StageNames.DIAGNOSE));

  /** The stage that runs next if facts are inserted after another. Some stages run repeatedly. */
  private static final Map<String, String> NEXT_STAGE =
      Map.of(
          ASSESS, ASSESS, FENCE, ASSESS, SCORE, PLACE, PLACE, ACT, ACT, ORDER, ORDER, ORDER,
          EXECUTE, ORDER);

  @Test
  void schedulerReadsOnlyInputsAndConclusionsAndNoLaterThanDeclared() throws IOException {
    Map<String, String> lastReads = new TreeMap<>();
    findInScheduler(READ)
        .forEach((fact, readers) ->
            lastReads.put(
                fact,
                readers.stream()
                    .map(reader ->
                        READ_AFTER.getOrDefault(
                            reader + " " + fact, READ_AFTER.getOrDefault(reader, EXECUTE)))
                    .max(String::compareTo)
                    .orElseThrow()));
    lastReads.keySet().removeIf(fact -> CONTRACTS.get(fact).kind() == Kind.INPUT);
    assertThat(lastReads)
        .isNotEmpty()
        .allSatisfy((fact, stage) ->
            assertThat(CONTRACTS.get(fact).concludedUntil())
                .as("`until` in `@ConcludedFact` of %s", fact)
                .isEqualTo(stage));
  }

  /** The scheduler also creates conclusions, to look them up. */
  @Test
  void schedulerCreatesOnlyInputsAndFactsThatItReads() throws IOException {
    Set<String> created = findInScheduler(CREATED).keySet();
    assertThat(created).isNotEmpty();
    created.removeAll(findInScheduler(READ).keySet());
    assertThat(created).noneMatch(fact -> CONTRACTS.get(fact).insertedFor().isEmpty());
  }

  @Test
  void schedulerInsertsOnlyInputsAndInTimeForTheirStage() {
    Map<String, String> stages =
        ShippedRules.decidingRules().stream()
            .collect(Collectors.toMap(RuleDescription::name, RuleDescription::stage));
    AtomicReference<String> lastStage = new AtomicReference<>();
    Map<String, String> firstSeen = new TreeMap<>();
    Scheduler scheduler =
        ShippedRules.scheduler(
            TestRuleEngines.withListeners(
                ShippedRules.rules(),
                rule -> lastStage.set(stages.get(rule)),
                fact ->
                    firstSeen.merge(
                        fact.getClass().getSimpleName(),
                        NEXT_STAGE.get(lastStage.get()),
                        (one, other) -> one.compareTo(other) <= 0 ? one : other)));
    for (ScenarioRun run : ScenarioRun.all()) {
      // The last decision has the longest history.
      run.decisions().stream()
          .reduce((earlier, later) -> later)
          .ifPresent(recorded -> {
            lastStage.set(ASSESS);
            scheduler.decide(recorded.state(), recorded.now());
          });
    }
    assertThat(firstSeen)
        .containsKeys("Node", "Placed", "Part")
        .allSatisfy((fact, stage) ->
            assertThat(CONTRACTS.get(fact).insertedFor())
                .as("`from` in `@InputFact` of %s", fact)
                .isGreaterThanOrEqualTo(stage));
  }

  /** Otherwise {@code rules check} would warn of a condition that can match. */
  @Test
  void instanceIdsNeverHoldTheNameOfAClonedResource() {
    FactVocabulary vocabulary = FactVocabulary.ofModel();
    Set<String> wrong = new TreeSet<>();
    for (String fact : findFieldsWithClonedNames()) {
      String type = fact.substring(0, fact.indexOf('.'));
      vocabulary.find(type).stream()
          .flatMap(each -> Stream.of(each.getMethods()))
          .filter(method -> method.isAnnotationPresent(InstanceId.class))
          .filter(method -> fact.equals(type + "." + method.getName()))
          .forEach(method -> wrong.add(fact));
    }
    assertThat(wrong).isEmpty();
  }

  /** Returns the fields, such as {@code Placed.baseName}, that have held such a name. */
  private static Set<String> findFieldsWithClonedNames() {
    Set<String> fields = new TreeSet<>();
    for (ScenarioRun run : ScenarioRun.all()) {
      ScenarioRun.RecordedDecision last = run.decisions().get(run.decisions().size() - 1);
      Set<String> cloned =
          last.state().configuration().resources().stream()
              .filter(resource -> resource.kind() == ResourceKind.CLONE)
              .flatMap(clone -> clone.members().get(0).selfAndDescendants())
              .map(ResourceConfig::id)
              .collect(Collectors.toSet());
      last.decision().derivations().stream()
          .flatMap(each -> Stream.concat(Stream.of(each.fact()), each.sourceFacts().stream()))
          .flatMap(fact -> FACT_WITH_FIELDS.matcher(fact).results())
          .forEach(fact ->
              FIELD
                  .matcher(fact.group(2))
                  .results()
                  .filter(field -> cloned.contains(field.group(2)))
                  .forEach(field -> fields.add(fact.group(1) + "." + field.group(1))));
    }
    assertThat(fields).contains("Placed.baseName");
    return fields;
  }

  @Test
  void rulesConcludeNoInputsAndBeginInTheDeclaredStage() {
    List<String> wrong = new ArrayList<>();
    for (FactDescription fact : FACTS) {
      FactContract contract = fact.contract();
      FactUse.of(fact, ShippedRules.catalogue()).concludedBy().stream()
          .map(RuleDescription::stage)
          .min(String::compareTo)
          .filter(first ->
              contract.kind() == Kind.INPUT
                  || first.compareTo(contract.knownFrom()) < 0
                  || !List.of(first, contract.insertedFor()).contains(contract.knownFrom()))
          .ifPresent(first -> wrong.add(fact.name() + " is concluded in " + first));
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void examplesUseTheirFactsAndCompileWithoutWarnings(@TempDir Path policy) throws IOException {
    List<FactExample> examples = FactExample.loadAll();
    assertThat(examples)
        .extracting(FactExample::fact)
        .hasSizeBetween(30, 40)
        .doesNotHaveDuplicates();
    Files.writeString(policy.resolve("policy.yaml"), "");
    for (FactExample example : examples) {
      assertThat(CONTRACTS.get(example.fact()).kind()).isNotEqualTo(Kind.INTERNAL);
      assertThat(example.rule()).containsPattern("\\b" + example.fact() + "[(.]");
      Path stage = Files.createDirectories(policy.resolve(example.stage()));
      Files.writeString(
          stage.resolve("example-" + examples.indexOf(example) + ".drl"),
          FactExample.IMPORTS + example.rule());
    }
    RuleEngine.load(policy);
    assertThat(
            SuspiciousRuleFinder.of(RuleFolder.read(ShippedRules.RULES))
                .find(RuleFolder.read(policy)))
        .isEmpty();
  }

  /** Returns the classes that name each fact in some way. */
  private static Map<String, Set<String>> findInScheduler(Pattern use) throws IOException {
    Map<String, Set<String>> users = new TreeMap<>();
    try (Stream<Path> files = Files.walk(SCHEDULER)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = Files.readString(file);
        Set<String> names = new HashSet<>();
        if (!onlyReports(file)) {
          use.matcher(new RuleSourceText(text).code())
              .results()
              .forEach(found -> names.add(found.group(1)));
        }
        for (String name : names) {
          if (CONTRACTS.containsKey(name) && text.contains("model.fact." + name + ";")) {
            users
                .computeIfAbsent(name, first -> new TreeSet<>())
                .add(file.getFileName().toString().replace(".java", ""));
          }
        }
      }
    }
    return users;
  }

  /** Whether a class reads facts only to describe a decision, which it cannot change. */
  private static boolean onlyReports(Path file) {
    return file.startsWith(SCHEDULER.resolve("review")) && !file.endsWith("FailureFallback.java");
  }
}
