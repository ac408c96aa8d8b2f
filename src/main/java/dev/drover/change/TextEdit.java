package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.ConfigurationEdit;
import dev.drover.change.edit.StopOverrides;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlEditor;
import dev.drover.model.config.Configuration;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.StopOption;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A cluster file or CIB after an edit, and the document on which that edit has run. */
record TextEdit(ConfigurationText text, ClusterDocument document) {
  /**
   * Edits a text.
   *
   * @param former the content of that text
   */
  static TextEdit run(
      ConfigurationText before, Configuration former, ConfigurationEdit edit, StopOverrides stops)
      throws IOException, InputException {
    ClusterDocument[] document = new ClusterDocument[1];
    YamlEditor.Change change =
        root -> {
          document[0] = new ClusterDocument(before.name(), root);
          document[0].setStored(former, before.isCib());
          document[0].setStops(stops);
          edit.apply(document[0]);
          return document[0].root();
        };
    String text =
        before.isCib()
            ? CibConversion.edit(
                before,
                change,
                note -> document[0].addNote(note),
                () -> document[0].unknownOptions())
            : YamlEditor.edit(before.text(), before.name(), change);
    return new TextEdit(new ConfigurationText(before.name(), text), document[0]);
  }

  /** Returns the overrides that the edit ends, and its stops, also those of new resources. */
  List<ConfigurationOverride> overrideChanges(Configuration former, Configuration edited) {
    List<ConfigurationOverride> earlier = StopOption.findStops(former);
    List<ConfigurationOverride> stops = new ArrayList<>(document.stops().requested());
    for (ConfigurationOverride stop : StopOption.findStops(edited)) {
      if (!earlier.contains(stop) && stops.stream().noneMatch(stop::hasSameSubject)) {
        stops.add(stop);
      }
    }
    Stream<ConfigurationOverride> ended =
        document.replacedOverrides().stream()
            .filter(each -> stops.stream().noneMatch(each::hasSameSubject));
    return Stream.concat(ended, stops.stream()).distinct().toList();
  }
}
