package dev.drover.change.edit;

import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Role;
import dev.drover.state.StopOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Enables, disables, manages and unmanages resources. Each name may be that of a tag. */
public final class ResourceModeChanges {
  static final String TARGET_ROLE = "target-role";
  static final String STOPPED = Role.STOPPED.label();
  private static final String IS_MANAGED = "is-managed";
  private static final String OPERATIONS = "operations";

  private final ClusterDocument document;
  private final ResourceChanges changes;

  public ResourceModeChanges(ClusterDocument document) {
    this.document = document;
    this.changes = new ResourceChanges(document);
  }

  /** Stops resources until they are enabled. */
  public void disable(List<String> names) throws InputException {
    for (String name : document.expandTags(names)) {
      changes.changeOptions(name, Map.of(TARGET_ROLE, STOPPED));
    }
  }

  /** Lets disabled resources run again. A clone or bundle and its content are enabled together. */
  public void enable(List<String> names) throws InputException {
    List<String> resources = document.expandTags(names);
    for (String name : resources) {
      YamlNode.Mapping parent = document.parent(name);
      YamlNode.Mapping outer = parent == null || isGroup(parent) ? document.resource(name) : parent;
      List<YamlNode> enabled = new ArrayList<>(List.of(outer));
      enabled.addAll(isGroup(outer) ? List.of() : ResourceTree.members(outer));
      for (YamlNode each : enabled) {
        changes.changeOptions(ResourceTree.name(each), Map.of(TARGET_ROLE, ""));
      }
    }
    for (String name : resources) {
      noteStillDisabled(name);
    }
  }

  private void noteStillDisabled(String name) throws InputException {
    for (String parent : ancestors(name)) {
      if (isDisabled(parent)) {
        document.addNote(
            "`%1$s` stays stopped, because `%2$s` is disabled: `drover resource enable %2$s`"
                .formatted(name, parent));
      }
    }
    for (String member : withMembers(name)) {
      if (isDisabled(member)) {
        document.addNote(
            "`%1$s` stays stopped, because it is disabled: `drover resource enable %1$s`"
                .formatted(member));
      }
    }
  }

  /**
   * Lets the cluster start and stop resources again, with all that contains them or is in them.
   *
   * @param enablesMonitors whether to enable their monitors
   */
  public void manage(List<String> names, boolean enablesMonitors) throws InputException {
    for (String name : document.expandTags(names)) {
      for (String parent : ancestors(name)) {
        changes.changeOptions(parent, Map.of(IS_MANAGED, ""));
      }
      for (String member : withMembers(name)) {
        changes.changeOptions(member, Map.of(IS_MANAGED, ""));
        if (enablesMonitors) {
          enableMonitors(member, true);
        } else if (OperationChanges.hasDisabledMonitor(
            YamlNodes.get(document.resource(member), OPERATIONS))) {
          document.addNote(
              "warning: `%s` has a disabled monitor, which `--monitor` enables".formatted(member));
        }
      }
    }
  }

  /**
   * Makes the cluster leave resources alone. The option goes to the primitives and bundles, so that
   * each can be managed again by itself.
   *
   * @param disablesMonitors whether to disable their monitors
   */
  public void unmanage(List<String> names, boolean disablesMonitors) throws InputException {
    for (String name : document.expandTags(names)) {
      for (String member : withMembers(name)) {
        if (List.of("primitive", "bundle").contains(ResourceTree.kind(document.resource(member)))) {
          changes.changeOptions(member, Map.of(IS_MANAGED, "false"));
        }
        if (disablesMonitors) {
          enableMonitors(member, false);
        }
      }
    }
  }

  private void enableMonitors(String name, boolean isEnabled) throws InputException {
    YamlNode.Mapping old = document.resource(name);
    changes.replace(
        old,
        ResourceChanges.with(
            old,
            OPERATIONS,
            OperationChanges.enableMonitors(YamlNodes.get(old, OPERATIONS), isEnabled)));
  }

  private List<String> withMembers(String name) throws InputException {
    return ResourceTree.names(List.of(document.resource(name)));
  }

  private List<String> ancestors(String name) {
    List<String> names = new ArrayList<>();
    for (YamlNode.Mapping parent = document.parent(name);
        parent != null;
        parent = document.parent(ResourceTree.name(parent))) {
      names.add(ResourceTree.name(parent));
    }
    return names;
  }

  private static boolean isGroup(YamlNode resource) {
    return ResourceTree.kind(resource).equals("group");
  }

  private boolean isDisabled(String name) throws InputException {
    boolean isEnded =
        document.replacedOverrides().contains(StopOption.TARGET_ROLE.toStop(name).removal());
    if (!isEnded
        && document
            .stops()
            .findValue(StopOption.TARGET_ROLE, name)
            .filter(STOPPED::equalsIgnoreCase)
            .isPresent()) {
      return true;
    }
    return YamlNodes.get(document.resource(name), "options") instanceof YamlNode.Mapping options
        && STOPPED.equalsIgnoreCase(YamlNodes.getText(options, TARGET_ROLE));
  }
}
