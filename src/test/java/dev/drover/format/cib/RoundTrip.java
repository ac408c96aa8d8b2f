package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.model.status.ClusterState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Reads the text of a CIB, or writes a state and reads it back. */
final class RoundTrip {
  private RoundTrip() {}

  static ClusterState of(ClusterState state) throws IOException, InputException {
    return read(CibText.of(state));
  }

  static ClusterState read(String cib) throws IOException, InputException {
    return CibReader.read(
        new ByteArrayInputStream(cib.getBytes(StandardCharsets.UTF_8)), "test.xml", warning -> {});
  }
}
