package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.xml.EditableElement;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import java.io.IOException;

/** Changes a ticket in the status of a CIB, and leaves the rest of the text as it is. */
public final class TicketEditor {
  private TicketEditor() {}

  /**
   * Returns the CIB with this state of a ticket.
   *
   * @param name the name of the CIB in problems
   */
  public static String set(String text, String name, TicketState ticket)
      throws IOException, InputException {
    EditableElement root = EditableElement.parse(text, name);
    EditableElement tickets = EditedCib.findOrAdd(EditedCib.findOrAdd(root, "status"), "tickets");
    EditableElement element =
        tickets.children("ticket_state").stream()
            .filter(each -> each.id().equals(ticket.id()))
            .findFirst()
            .orElseGet(() -> tickets.add(EditableElement.named("ticket_state")));
    element.set("id", ticket.id());
    element.set("granted", String.valueOf(ticket.granted()));
    element.set("standby", ticket.standby() ? "true" : null);
    if (ticket.lastGranted() >= 0) {
      element.set("last-granted", String.valueOf(ticket.lastGranted()));
    }
    return root.toText();
  }
}
