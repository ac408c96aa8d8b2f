package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibEditor;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.TicketEditor;
import dev.drover.format.yaml.ClusterFileView;
import dev.drover.format.yaml.YamlEditor;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Shows a CIB as a cluster file, so that commands can change it, and writes their changes back. */
final class CibConversion {
  private CibConversion() {}

  /**
   * Returns the configuration in a CIB as a cluster file.
   *
   * @throws InputException if the CIB is invalid
   */
  static ClusterFileView toView(ConfigurationText cib) throws IOException, InputException {
    return new ClusterFileView(CibReader.readWithTemplates(cib.text(), cib.name()), cib.name());
  }

  /**
   * Changes a CIB by way of a cluster file, and keeps everything else in its text.
   *
   * @param onNote receives what has changed in addition
   * @param unknownOptions returns the unknown options that the change has added on purpose
   */
  static String edit(
      ConfigurationText cib,
      YamlEditor.Change change,
      Consumer<String> onNote,
      Supplier<Set<String>> unknownOptions)
      throws IOException, InputException {
    ClusterFileView view = toView(cib);
    YamlNode changed = change.apply(view.root());
    CibEditor.Result result =
        CibEditor.edit(
            cib.text(),
            cib.name(),
            view.content(),
            view.readChanged(changed, unknownOptions.get()));
    result.notes().forEach(onNote);
    String text = result.text();
    YamlNode.Mapping tickets = YamlNodes.asMap(YamlNodes.get(YamlNodes.asMap(changed), "tickets"));
    for (String id : tickets.entries().keySet()) {
      String state = Objects.requireNonNull(YamlNodes.getText(tickets, id));
      text = TicketEditor.set(text, cib.name(), changeTicket(cib.readState(), id, state));
    }
    return text;
  }

  /** The view has no status, so each of its tickets comes from the change. */
  private static TicketState changeTicket(ClusterState before, String id, String state) {
    return before.status().tickets().stream()
        .filter(ticket -> ticket.id().equals(id))
        .findFirst()
        .orElse(new TicketState(id, false, false, -1, Map.of()))
        .changedTo(state, FileStore.timeOf(before));
  }
}
