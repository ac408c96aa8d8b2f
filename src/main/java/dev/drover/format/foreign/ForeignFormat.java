package dev.drover.format.foreign;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.ShellCommand;
import dev.drover.format.corosync.CorosyncCluster;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes the texts of other programs that people take for a cluster file or a CIB. */
public enum ForeignFormat {
  PCS("the output of `pcs config`", "^(Corosync Nodes|Pacemaker Nodes|Fencing Levels):"),
  CRM_SHELL(
      "the output of `crm configure show`",
      "^(node \\S+|primitive \\S+ \\S+|property \\S+)( \\\\)?$|^node \\d+: \\S+( \\\\)?$|^primitive [\\w.-]+ \\S+ (params|op|meta) "),
  COROSYNC("a Corosync configuration (`corosync.conf`)", "^(totem|nodelist|quorum)\\s*\\{"),
  KEEPALIVED(
      "a keepalived configuration (`keepalived.conf`)",
      "^(global_defs|(vrrp_instance|vrrp_script|vrrp_sync_group|virtual_server) [^{\\n]+?)\\s*\\{",
      "Drover cannot convert it; write a cluster file with an `ocf:heartbeat:IPaddr2` resource for each virtual address, and `checks` for each `vrrp_script`"),
  FEATURE("a feature", "^Feature:", "use `drover test` to run it");

  private final String description;
  private final Pattern mark;
  private final String suggestion;

  ForeignFormat(String description, String mark) {
    this(
        description,
        mark,
        "run `cibadmin --query >cib.xml` on a node of that cluster to get its CIB");
  }

  ForeignFormat(String description, String mark, String suggestion) {
    this.description = description;
    this.mark = Pattern.compile(mark, Pattern.MULTILINE);
    this.suggestion = suggestion;
  }

  /**
   * Checks a text.
   *
   * @throws InputException if the text has one of these formats
   */
  public static void reject(String text, String name) throws InputException {
    reject(text, name, "a cluster file, a scenario or a CIB");
  }

  /**
   * Checks a text where only some of Drover's formats are possible.
   *
   * @throws InputException if the text has one of these formats
   */
  public static void reject(String text, String name, String expected) throws InputException {
    rejectService(text, name, expected);
    for (ForeignFormat format : values()) {
      if (format.mark.matcher(text).find()) {
        throw new InputException(
            name,
            new Prose(format.description),
            expected,
            format == COROSYNC ? suggestInit(text, name) : format.suggestion);
      }
    }
  }

  /** The file of a service has no single line that marks it, and its hint depends on its path. */
  private static void rejectService(String text, String name, String expected)
      throws InputException {
    Optional<Recognition> service =
        UnitRecognizer.recognize(text, name).or(() -> ComposeRecognizer.recognize(text, name));
    if (service.isPresent()) {
      throw new InputException(
          name, new Prose(service.get().description()), expected, service.get().suggestion());
    }
  }

  private static String suggestInit(String text, String name) throws InputException {
    return "to create a cluster of the same nodes, run `%s`%nhint: to take over a running cluster, run `drover migrate prepare cib.xml %s`"
        .formatted(CorosyncCluster.read(text, name, 0).initCommand(), ShellCommand.quote(name));
  }
}
