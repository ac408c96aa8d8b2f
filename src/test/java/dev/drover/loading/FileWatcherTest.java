package dev.drover.loading;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileWatcherTest {
  @Test
  void noticesAnotherChangeOfTheSameFileWithoutAFullScan(@TempDir Path folder) throws Exception {
    FileWatcher watcher = new FileWatcher(List.of(folder));
    Path file = Files.writeString(folder.resolve("a.drl"), "first");
    assertThat(watcher.awaitChanges()).containsExactly(file);
    assertThat(watcher.hasRecentFileChanged()).isFalse();

    Files.writeString(file, "the second");
    Path other = Files.writeString(folder.resolve("b.drl"), "other");
    assertThat(watcher.hasRecentFileChanged()).isTrue();
    assertThat(watcher.awaitChanges()).containsExactly(file, other);

    Files.delete(file);
    assertThat(watcher.awaitChanges()).containsExactly(file);
    assertThat(watcher.hasRecentFileChanged()).isFalse();
  }
}
