package dev.drover.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.starter.CommandResult;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the creator of a pair cannot forget {@code reach}. */
class ReachOptionsTest {
  private static final String PAIR = "--member a=192.0.2.11 --member b=192.0.2.12";

  @TempDir private Path folder;

  private CommandResult init(String options) {
    return CommandResult.run(
        "cluster init --cluster shop " + options, "--output-dir", folder.resolve("shop"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PAIR,
        PAIR + " --worker c=192.0.2.13",
        PAIR + " --if-missing",
        "--member a=a.example --member b=b.example"
      })
  void pairIsRejectedBeforeAnyFileExists(String options) {
    assertThat(init(options).expect(64))
        .contains("found a pair without `--reach`", "add `--without-reach`");
    assertThat(folder).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PAIR + " --reach 192.0.2.254",
        PAIR + " --reach 192.0.2.253,192.0.2.254:22",
        PAIR + " --without-reach",
        PAIR + " --witness c=192.0.2.13",
        PAIR + " --member c=192.0.2.13",
        "--member a=192.0.2.11",
        "--member a=127.0.0.1:7800 --member b=localhost:7810 --worker c=192.0.2.13"
      })
  void otherClustersAreCreated(String options) {
    assertThat(init(options).expect(0)).contains("Created the files").doesNotContain("warning");
  }

  @ParameterizedTest
  @ValueSource(strings = {"192.0.2.11", "192.0.2.12:22", "b", "127.0.0.1", "localhost", "0.0.0.0"})
  void memberCannotBeItsOwnReachAddress(String address) {
    assertThat(init(PAIR + " --reach 192.0.2.254 --reach " + address).expect(64))
        .contains("found `%s` for `--reach`, expected another machine".formatted(address));
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void existingPairNeedsNoChoice() {
    init(PAIR + " --without-reach").expect(0);

    assertThat(init(PAIR + " --if-missing").expect(0)).contains("has this cluster already");
  }

  @Test
  void optionsExcludeEachOther() {
    assertThat(init(PAIR + " --reach 192.0.2.254 --without-reach").expect(64))
        .contains("expected either");
  }
}
