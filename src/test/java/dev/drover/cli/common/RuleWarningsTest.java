package dev.drover.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.rules.source.InvalidRulesException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuleWarningsTest {
  @TempDir private Path folder;
  private final StringWriter err = new StringWriter();

  @Test
  void backgroundSearchPrintsOnlyOnRequest() throws IOException {
    Files.writeString(folder.resolve("policy.yaml"), "");
    Files.writeString(Files.createDirectory(folder.resolve("3-scores")).resolve("a.drl"), "");

    Runnable print = RuleWarnings.findInBackground(folder, new PrintWriter(err));
    assertThat(err.toString()).isEmpty();
    print.run();

    assertThat(err.toString()).contains("warning:", "did you mean `3-score`");
  }

  @Test
  void backgroundSearchFailsOnlyOnRequest() {
    Runnable print = RuleWarnings.findInBackground(folder, new PrintWriter(err));

    assertThatThrownBy(print::run).isInstanceOf(InvalidRulesException.class);
  }
}
