package dev.drover.cli.configuration;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Names what Drover has for the commands and options of {@code pcs} that it lacks. */
public final class PcsAlternatives {
  private static final String EDIT_FILE =
      "`drover config show`, edit the file, and run `drover config apply`";
  private static final String CERTIFICATES =
      "`drover cluster init`, which creates all certificates";
  private static final String AFTER_ADDING_WORKER =
      ", once the node is a worker node of the cluster";
  private static final String DRAIN =
      "`drover node standby` until nothing runs on the node, and then ";
  private static final String FILTER =
      "`drover constraint ref` with a resource, or `drover constraint list`";

  private static final Map<String, String> COMMANDS =
      Map.ofEntries(
          Map.entry("acl", "`drover cluster operator add`, which gives an operator a role"),
          Map.entry("booth", "`drover ticket grant` and `drover ticket revoke`"),
          Map.entry("cluster auth", CERTIFICATES),
          Map.entry("cluster disable", "`systemctl disable drover` on each node"),
          Map.entry("cluster edit", EDIT_FILE),
          Map.entry("cluster enable", "`systemctl enable drover` on each node"),
          Map.entry(
              "cluster node add-guest",
              "`drover resource meta` to set `remote-node=NAME` on the virtual machine"
                  + AFTER_ADDING_WORKER),
          Map.entry(
              "cluster node add-remote",
              "`drover resource create` with the node's name and `ocf:pacemaker:remote`"
                  + AFTER_ADDING_WORKER),
          Map.entry(
              "cluster node remove-guest",
              DRAIN
                  + "`drover resource meta` to set an empty `remote-node=` on the virtual machine"),
          Map.entry(
              "cluster node remove-remote",
              DRAIN + "`drover resource delete` with the node's name"),
          Map.entry("cluster setup", "`drover cluster init`"),
          Map.entry("constraint location config", FILTER),
          Map.entry("constraint location list", FILTER),
          Map.entry("constraint location show", FILTER),
          Map.entry("host auth", CERTIFICATES),
          Map.entry("qdevice", "a witness, which `drover cluster init` creates with `--witness`"),
          Map.entry(
              "quorum device", "a witness, which `drover cluster init` creates with `--witness`"),
          Map.entry("resource bundle", EDIT_FILE + "; or use a `compose:` resource for containers"),
          Map.entry("resource debug-demote", "`drover resource debug demote`"),
          Map.entry("resource debug-monitor", "`drover resource debug monitor`"),
          Map.entry("resource debug-promote", "`drover resource debug promote`"),
          Map.entry("resource debug-start", "`drover resource debug start`"),
          Map.entry("resource debug-stop", "`drover resource debug stop`"),
          Map.entry("resource relations", "`drover constraint ref`"),
          Map.entry(
              "resource relocate", "`drover resource move`, and then `drover resource clear`"),
          Map.entry("resource safe-disable", "`drover resource disable --safe`"),
          Map.entry(
              "stonith history cleanup",
              "`drover stonith history`, whose entries cannot be removed"),
          Map.entry(
              "stonith history update",
              "`drover stonith history`, which is the same on all members"),
          Map.entry(
              "stonith sbd",
              "the key `watchdog` of the site file and the option `fencing-watchdog-timeout`; Drover does not fence by a shared disk"),
          Map.entry(
              "stonith update-scsi-devices",
              "`drover stonith update` with `devices=`, and `--dry-run` to see what restarts"));

  /** The alternatives by the beginning of a command and the word that it lacks. */
  private static final Map<String, String> WORDS =
      Map.ofEntries(
          Map.entry("constraint --autocorrect", "the name of the clone"),
          Map.entry("property --node", "`drover node attribute`"),
          Map.entry(
              "resource --agent-validation",
              "`drover resource debug` to run the agent; parameters are always checked against its metadata"),
          Map.entry("resource --autodelete", "`drover resource clear` after the move"),
          Map.entry("resource --hide-inactive", "`drover status`"),
          Map.entry("resource --nodesc", "`drover resource agents`"),
          Map.entry("resource --output-format", "`--output-as=json`, or `drover config show`"),
          Map.entry(
              "resource cleanup --strict",
              "the command without it, which also covers the members of a resource"),
          Map.entry(
              "resource refresh --strict",
              "the command without it, which also covers the members of a resource"),
          Map.entry(
              "resource clear --expired",
              "`drover constraint delete`; in a running cluster, moves and bans go when they expire"),
          Map.entry(
              "resource describe --full",
              "the command without it, which lists all parameters that are not deprecated"),
          Map.entry("resource failcount --full", "`drover status --full`"),
          Map.entry("resource disable --brief", "`--output-as=json`"),
          Map.entry("resource disable --no-strict", "`--dry-run` to see what would stop or move"),
          Map.entry("resource move --strict", "`--safe`"),
          Map.entry("stonith --agent-validation", "`drover stonith test`"),
          Map.entry(
              "stonith --full",
              "`drover stonith config` with the names of devices, or `drover stonith describe`"),
          Map.entry("stonith --nodesc", "`drover stonith list`"),
          Map.entry("stonith --hide-inactive", "`drover status`"),
          Map.entry("stonith --output-format", "`--output-as=json`, or `drover config show`"),
          Map.entry("stonith confirm --force", "`--it-is-off`"));

  private PcsAlternatives() {}

  /**
   * Returns an explanation if rejected arguments contain a command or option of {@code pcs} that
   * Drover lacks.
   */
  public static Optional<String> explain(String... arguments) {
    List<String> words = List.of(arguments);
    for (int length = Math.min(3, words.size()); length > 0; length--) {
      String command = String.join(" ", words.subList(0, length));
      if (COMMANDS.containsKey(command)) {
        return Optional.of(
            "`%s` is a command of `pcs`, not of Drover%nhint: use %s"
                .formatted(command, COMMANDS.get(command)));
      }
      for (String word : words.subList(length, words.size())) {
        String option = word.split("=", 2)[0];
        String alternative = WORDS.get(command + " " + option);
        if (alternative != null) {
          return Optional.of(
              "`%s` is an option of `pcs`, not of Drover%nhint: use %s"
                  .formatted(option, alternative));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns what {@link #explain} may suggest. */
  static List<String> suggestions() {
    return Stream.concat(COMMANDS.values().stream(), WORDS.values().stream()).toList();
  }
}
