package dev.drover.daemon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.fact.Finding;
import dev.drover.model.plan.ConfigurationChecks.Result;
import dev.drover.rules.source.StoredRules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BuiltInChecksOfPolicyTest {
  @Test
  void disabledChecksStaySilentAndOwnChecksStayKnown() {
    Finding kept = Finding.ofCluster("no-monitor", "", "");
    Result all =
        new Result(
            List.of(kept, Finding.ofCluster("no-stickiness", "", "")),
            Set.of("no-monitor", "no-stickiness"),
            Set.of());
    StoredRules policy =
        StoredRules.ofFiles(
            Map.of(
                "policy.yaml",
                "disable: [no-stickiness]",
                "8-verify/own.drl",
                "rule \"Own\" when then insertLogical(Finding.ofCluster(\"own\", \"\", \"\"));\nend"));
    Result result = new BuiltInChecks(facts -> all, policy).run(List.of());
    assertThat(result.findings()).containsExactly(kept);
    assertThat(result.checks()).contains("own");
    assertThat(result.checksOfReports())
        .contains("own", "no-stickiness")
        .doesNotContain("no-monitor");
  }
}
