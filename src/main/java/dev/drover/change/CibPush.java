package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileMerger;
import dev.drover.format.yaml.ClusterFileMerger.MergeResult;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedDefaults;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a configuration by a CIB, and keeps the format of the configuration.
 *
 * @param original the CIB that the pushed one was made from; null if the pushed one replaces
 *     everything
 */
public record CibPush(ConfigurationText pushed, @Nullable ConfigurationText original)
    implements ConfigurationChange.Replacement {
  @Override
  public ConfigurationText of(ConfigurationText present, List<String> notes)
      throws IOException, InputException {
    Configuration wanted =
        pushed.readState(mistake -> notes.add("warning: " + mistake)).configuration();
    ConfigurationText exported = new ConfigurationText("cluster.xml", present.toCib());
    Configuration current = exported.readState().configuration();
    Configuration base = original == null ? current : original.readState().configuration();
    if (wanted.equals(current) && (!present.isCib() || original != null)) {
      return present;
    }
    if (present.isCib() && pushed.isCib() && base.equals(current)) {
      return new ConfigurationText(present.name(), pushed.text());
    }
    if (present.isCib()) {
      throw conflict("the CIB");
    }
    String changed = write(wanted);
    String written = write(current);
    MergeResult merged = ClusterFileMerger.merge(write(base), changed, written);
    if (!merged.conflicts().isEmpty()) {
      throw conflict(String.join(", ", merged.conflicts()));
    }
    changed
        .lines()
        .takeWhile(line -> line.startsWith("#"))
        .forEach(line -> notes.add(line.substring(1).strip()));
    ConfigurationText generated = new ConfigurationText(present.name(), merged.text());
    ConfigurationText edited =
        new ConfigurationText(
            present.name(), ClusterFileMerger.overwrite(written, merged.text(), present.text()));
    if (normalize(edited).equals(normalize(generated))) {
      return edited;
    }
    notes.add("the cluster file is written anew, without its comments");
    return generated;
  }

  /** The CIB of a cluster file states its defaults, which the file itself need not. */
  private static String write(Configuration ofCib) {
    return ClusterFileWriter.write(StatedDefaults.omit(ofCib));
  }

  /** Returns a text that is the same for cluster files that give the same CIB. */
  private static String normalize(ConfigurationText file) throws IOException, InputException {
    return write(new ConfigurationText("cluster.xml", file.toCib()).readState().configuration());
  }

  private InputException conflict(String parts) {
    return new InputException(
        pushed.name(),
        parts,
        "something that nobody else has changed meanwhile",
        "start again with `drover cluster cib`");
  }
}
