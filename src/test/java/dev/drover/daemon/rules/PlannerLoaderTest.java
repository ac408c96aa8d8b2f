package dev.drover.daemon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.drover.daemon.core.DaemonLogger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlannerLoaderTest {
  private static final Path SHIPPED = Path.of("rules");

  private static PlannerLoader preloading(PlannerLoader.RuleLoader rules) {
    PlannerLoader loader = new PlannerLoader(SHIPPED, rules, new DaemonLogger());
    loader.preloadShippedRules(Runnable::run);
    return loader;
  }

  @Test
  void preloadedRulesServeOnlyAsTheBuiltInOnes() {
    List<Path> loaded = new ArrayList<>();
    PlannerLoader loader =
        preloading(folder -> {
          loaded.add(folder);
          return (state, now) -> {
            throw new AssertionError("nothing is decided");
          };
        });

    loader.loadAccepted(Map.of());
    assertThat(loaded).containsExactly(SHIPPED);
    loader.loadAccepted(Map.of("3-score/own.drl", ""));
    assertThat(loaded).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void faultOfPreloadedRulesIsReportedAsItIs() {
    PlannerLoader loader =
        preloading(folder -> {
          throw new IllegalArgumentException("the rules are missing");
        });

    assertThatIllegalArgumentException()
        .isThrownBy(() -> loader.loadAccepted(Map.of()))
        .withMessage("the rules are missing");
  }
}
