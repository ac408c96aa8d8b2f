package dev.drover.cli.configuration;

import dev.drover.cli.configuration.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.format.yaml.YamlEditor;
import dev.drover.model.status.ClusterState;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;

/** Writes a CIB as a cluster file, so that commands can change it, and back. */
final class CibConversion {
  private static final String OMISSION = "#   ";

  private CibConversion() {}

  /**
   * Returns the configuration in a CIB as a cluster file.
   *
   * @throws InputException if the CIB is invalid, or has names that no cluster file can have
   */
  static String toClusterFile(ConfigurationText cib) throws IOException, InputException {
    String text = ClusterFileWriter.write(cib.readState().configuration());
    ClusterFileReader.readStored(text, nameOfClusterFile(cib), mistake -> {});
    return text;
  }

  /** Returns what a cluster file says about settings of the CIB that it cannot contain. */
  static List<String> omissions(String clusterFile) {
    return clusterFile
        .lines()
        .takeWhile(line -> line.startsWith("#"))
        .filter(line -> line.startsWith(OMISSION))
        .map(line -> line.substring(OMISSION.length()))
        .toList();
  }

  /** Changes a CIB by way of a cluster file, and keeps its status. */
  static String edit(ConfigurationText cib, YamlEditor.Change change)
      throws IOException, InputException {
    String old = toClusterFile(cib);
    String edited = YamlEditor.edit(old, nameOfClusterFile(cib), change);
    if (edited.equals(old)) {
      return cib.text();
    }
    ClusterState state =
        ClusterFileReader.readStored(edited, nameOfClusterFile(cib), mistake -> {});
    StringWriter text = new StringWriter();
    CibWriter.write(new ClusterState(state.configuration(), cib.readState().status()), text);
    return text.toString();
  }

  private static String nameOfClusterFile(ConfigurationText cib) {
    return cib.name() + " as a cluster file";
  }
}
