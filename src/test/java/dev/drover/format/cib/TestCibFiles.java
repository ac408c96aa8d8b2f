package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.model.status.ClusterState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Reads files for tests. */
public final class TestCibFiles {
  private TestCibFiles() {}

  public static ClusterState read(Path file) throws IOException, InputException {
    try (InputStream input = InputFile.openStream(file)) {
      return CibReader.read(input, file.toString(), warning -> {});
    }
  }
}
