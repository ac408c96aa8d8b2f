package dev.drover.daemon.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataDirectoryLockTest {
  @Test
  void secondDaemonIsRefusedUntilTheFirstHasEnded(@TempDir Path directory) throws IOException {
    DataDirectoryLock first = new DataDirectoryLock(directory);

    IOException refusal = assertThrows(IOException.class, () -> new DataDirectoryLock(directory));

    assertEquals(
        "another daemon is running with the data directory " + directory + ": stop it first",
        refusal.getMessage());
    first.close();
    new DataDirectoryLock(directory).close();
  }
}
