package dev.drover.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Agents and configurations for a {@link TestCluster}. */
public final class TestScripts {
  /** A service that prefers node a, and a fencing device for both nodes. */
  public static final String TWO_NODE_CONFIGURATION =
      """
      cluster: ring
      nodes: [a, b]
      resources:
        - primitive: web
          agent: ocf:test:service
          operations: {monitor: 1s}
        - primitive: power
          agent: stonith:fence_ring
          parameters: {pcmk_host_list: "a,b"}
      constraints:
        - {locate: web, on: a, score: 50}
      """;

  /** The same service and device with three nodes. */
  public static final String THREE_NODE_CONFIGURATION =
      TWO_NODE_CONFIGURATION.replace("[a, b]", "[a, b, c]").replace("a,b", "a,b,c");

  /** A resource agent whose services are files. */
  public static final String SERVICE_AGENT =
      """
      #!/bin/sh
      me="%1$s/services/$OCF_RESOURCE_INSTANCE.$OCF_RESKEY_CRM_meta_on_node"
      echo "$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_CRM_meta_on_node" >> "%1$s/calls"
      case "$1" in
        start)
          for other in "%1$s/services/$OCF_RESOURCE_INSTANCE".*; do
            if [ -e "$other" ] && [ "$other" != "$me" ]; then echo "$me $other" >> "%1$s/twice"; fi
          done
          sleep "${OCF_RESKEY_slow:-0}"
          touch "$me" ;;
        stop) rm -f "$me" ;;
        monitor) [ -e "$me" ] || exit 7 ;;
        *) exit 3 ;;
      esac
      """;

  /** A fence agent that stops services by deleting their files. */
  public static final String FENCE_AGENT =
      """
      #!/bin/sh
      while read line; do
        case "$line" in
          action=*) action="${line#action=}" ;;
          port=*|plug=*|nodename=*) node="${line#*=}" ;;
        esac
      done
      case "$action" in
        metadata) echo '<resource-agent name="fence_ring"><parameters>
          <parameter name="port"/><parameter name="action"/><parameter name="ip"/></parameters>
          <actions><action name="off"/><action name="reboot"/><action name="on"/>
          <action name="monitor"/><action name="metadata"/></actions></resource-agent>' ;;
        off|reboot)
          [ -e "%1$s/power/broken" ] && { echo "the switch is broken" >&2; exit 1; }
          rm -f "%1$s"/services/*."$node"; echo "$node" >> "%1$s/fenced" ;;
        *) exit 0 ;;
      esac
      """;

  private TestScripts() {}

  /** Writes an executable script; {@code %1$s} in its text is replaced by the folder. */
  public static void write(Path folder, String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text.formatted(folder));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
