package dev.drover.cli.status;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.SiteOption;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.ShowStatus;
import dev.drover.format.InputException;
import dev.drover.format.report.ClusterStatusReport.Part;
import java.io.IOException;

/** Prints single sections of the status, for commands that are about these only. */
public final class StatusSections {
  private StatusSections() {}

  /**
   * Prints a part of the status.
   *
   * @param none the text if that part is empty
   * @return the exit code
   */
  public static int print(SiteOption site, Part part, String none)
      throws IOException, InputException {
    CommandSender sender = site.createSender();
    CommandResponse response = sender.send(new ShowStatus(false, true, false, part));
    return sender.print(response.text().isEmpty() ? response.withText(none) : response);
  }
}
