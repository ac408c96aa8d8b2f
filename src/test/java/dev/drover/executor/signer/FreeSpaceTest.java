package dev.drover.executor.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreeSpaceTest {
  private static final long MEGABYTE = 1_000_000;

  @ParameterizedTest
  @CsvSource({
    "2000000, 1001, true, false",
    "2000000, 999, false, false",
    "2000000, 15, false, true",
    "4000, 201, true, false",
    "4000, 199, false, false",
    "100, 15, false, true"
  })
  void readinessFailsBeforeTheDiskIsFull(long size, long usable, boolean passes, boolean isFull) {
    FreeSpace space = new FreeSpace(Path.of("/srv"), size * MEGABYTE, usable * MEGABYTE);

    assertThat(space.examine().defects().isEmpty()).isEqualTo(passes);
    assertThat(space.isFull()).isEqualTo(isFull);
  }

  @Test
  void missingDirectoryIsNotFull(@TempDir Path folder) {
    FreeSpace missing = FreeSpace.in(folder.resolve("missing"));

    assertThat(missing.isFull()).isFalse();
    assertThat(missing.examine().assumption()).contains("is unknown");
    assertThat(FreeSpace.in(folder).size()).isPositive();
  }
}
