package dev.drover.daemon.simulation.reverts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class RevertTest {
  @Test
  void everyRevertNamesAnExistingTest() throws IOException {
    assertThat(Revert.files()).isNotEmpty();
    for (Path file : Revert.files()) {
      assertThatCode(Revert.read(file).test()::requireExists)
          .as(file.toString())
          .doesNotThrowAnyException();
    }
  }
}
