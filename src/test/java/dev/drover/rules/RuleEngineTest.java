package dev.drover.rules;

import static dev.drover.rules.RuleFolderWriter.ruleText;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.sample.Seen;
import dev.drover.rules.IncrementalCompiler.Result;
import dev.drover.rules.compiler.RuleCompiler.Strictness;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StageNames;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses an engine while another thread is loading its checks. */
class RuleEngineTest {
  private static final int TIMEOUT_SECONDS = 60;

  /** More decisions than the engine makes without its pool of sessions. */
  private static final int DECISIONS = 10;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CompletableFuture<Boolean> loadingBegan = new CompletableFuture<>();
  private final CompletableFuture<Boolean> loadingMayEnd = new CompletableFuture<>();

  @TempDir private Path temp;
  private RuleEngine engine;

  @BeforeEach
  void beginLoadingChecks() throws Exception {
    for (String stage : List.of(StageNames.ASSESS, StageNames.VERIFY, StageNames.DIAGNOSE)) {
      RuleFolderWriter.writeFolder(
          temp,
          stage + "/a.drl",
          ruleText("rule of " + stage, "Seen($n : node)", "insertLogical(new Usable($n));"));
    }
    RuleFolder folder = RuleFolder.read(temp);
    Result compiled =
        IncrementalCompiler.load(folder, Strictness.NEW_RULES, PrecompiledRules.find(), null);
    RuleModelLoader slowChecks =
        stages -> {
          if (stages.test(StageNames.VERIFY)) {
            loadingBegan.complete(true);
            loadingMayEnd.join();
          }
          return compiled.models().load(stages);
        };
    engine =
        RuleEngine.fromCompiledRules(
            new Result(slowChecks, getClass().getClassLoader(), List.of(), List.of()),
            folder,
            null);
    threads.execute(engine::checks);
    loadingBegan.get(TIMEOUT_SECONDS, SECONDS);
  }

  @AfterEach
  void endLoading() {
    loadingMayEnd.complete(true);
    threads.shutdown();
  }

  @Test
  void decidesWhileChecksAreLoading() throws Exception {
    for (int i = 0; i < DECISIONS; i++) {
      Future<Integer> firings = threads.submit(() -> fire(engine, StageNames.ASSESS));

      assertThat(firings.get(TIMEOUT_SECONDS, SECONDS)).isOne();
    }
  }

  @Test
  void diagnosesWhileChecksAreLoading() throws Exception {
    Future<Integer> firings =
        threads.submit(() -> fire(engine.diagnosis().orElseThrow(), StageNames.DIAGNOSE));

    assertThat(firings.get(TIMEOUT_SECONDS, SECONDS)).isOne();
  }

  private static int fire(RuleEngine rules, String stage) {
    try (RuleSession session = rules.openSession()) {
      session.insertAll(List.of(new Seen("a", true)));
      return session.fireStage(stage);
    }
  }
}
