package dev.drover.rules.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.RetiredRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Today's rules take the place of the rules about order that earlier releases had. */
class RetiredRulesTest {
  private static final RuleFolder BUILT_IN = BuiltInRules.read();
  private static final String RETIRED = "A resource is stopped before it is started again";
  private static final String SUCCESSOR = "A resource stops before it starts again";
  private static final String OTHER =
      "A member of a group runs only while the member before it does";

  private static List<String> names(RuleFolder rules) {
    return RuleCatalogue.of(rules).rules().stream().map(RuleDescription::currentName).toList();
  }

  @Test
  void uneditedRuleGivesWay() {
    assertThat(names(RetiredRules.replaceIn(new FirstReleaseCopy().rules(), () -> BUILT_IN)))
        .contains(SUCCESSOR, OTHER)
        .doesNotContain(RETIRED)
        .doesNotHaveDuplicates();
  }

  @Test
  void editedRuleStaysInsteadOfItsSuccessor() {
    FirstReleaseCopy copy =
        new FirstReleaseCopy()
            .edit("6-order/restart.drl", "insertLogical(", "insertLogical((Object) ");

    assertThat(names(RetiredRules.replaceIn(copy.rules(), () -> BUILT_IN)))
        .contains(RETIRED, OTHER)
        .doesNotContain(SUCCESSOR);
    assertThat(copy.convert().entries()).extracting(Entry::rule).containsExactly(SUCCESSOR);
  }

  @Test
  void deletedRuleHasNoSuccessor() {
    FirstReleaseCopy copy = new FirstReleaseCopy();
    copy.files().remove("6-order/restart.drl");

    assertThat(names(RetiredRules.replaceIn(copy.rules(), () -> BUILT_IN)))
        .contains(OTHER)
        .doesNotContain(SUCCESSOR);
  }

  @Test
  void manifestDisablesTheSuccessor() {
    List<Object> problems = new ArrayList<>();
    RuleFolder rules =
        StoredRules.ofFiles(Map.of("policy.yaml", "disable: [" + RETIRED + "]"))
            .policy()
            .orElseThrow()
            .extend(BUILT_IN, problems::add);

    assertThat(problems).isEmpty();
    assertThat(names(rules)).contains(OTHER).doesNotContain(SUCCESSOR);
  }
}
