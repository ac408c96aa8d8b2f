package dev.drover.daemon.simulation;

import dev.drover.executor.ProcessWatch.ProcessId;
import dev.drover.executor.ProcessWatch.ProcessTable;
import dev.drover.executor.ResourceProcessTag;
import dev.drover.model.status.InstanceName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The processes of one machine: one for each active service. */
final class SimulatedProcesses implements ProcessTable {
  private final Map<String, ProcessId> processes = new HashMap<>();
  private long lastPid;

  void update(String service, boolean isActive) {
    if (isActive) {
      processes.computeIfAbsent(service, started -> new ProcessId(++lastPid, 0));
    } else {
      processes.remove(service);
    }
  }

  void clear() {
    processes.clear();
  }

  @Override
  public Map<ResourceProcessTag, List<ProcessId>> find(Set<ResourceProcessTag> tags) {
    Map<ResourceProcessTag, List<ProcessId>> found = new HashMap<>();
    for (ResourceProcessTag tag : tags) {
      String resource = tag.value().substring(tag.value().indexOf('/') + 1);
      ProcessId process = processes.get(InstanceName.primitiveOf(resource));
      if (process != null) {
        found.put(tag, List.of(process));
      }
    }
    return found;
  }

  @Override
  public boolean isRunning(ProcessId process) {
    return processes.containsValue(process);
  }
}
