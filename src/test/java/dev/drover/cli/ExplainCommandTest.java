package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ExplainCommandTest {
  private static String explain(String id) {
    return CommandExamples.run(List.of("explain", id));
  }

  @Test
  void findingHasItsSeverityAndPage() {
    assertThat(explain("fencing-disabled"))
        .startsWith("0\nfencing-disabled is a finding")
        .containsSubsequence("`fencing-enabled`", "Severity: danger", "docs/two-members.md");
  }

  @Test
  void idOfBothAFindingAndAProblemGetsBothExplanations() {
    assertThat(explain("starts-at-boot")).containsSubsequence("is a finding", "is a problem");
  }

  @Test
  void warningAboutATestHasNoSeverity() {
    assertThat(explain("unnoticed-fault")).contains("1 minute passes").doesNotContain("Severity");
  }

  @Test
  void unknownIdGetsAHint() {
    assertThat(explain("no-monitr")).startsWith("64\n").contains("did you mean `no-monitor`?");
    assertThat(explain("web")).startsWith("64\n").contains("`drover why`");
  }
}
