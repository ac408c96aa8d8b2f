package dev.drover.scheduler.facts;

import dev.drover.model.fact.CountedFailure;
import dev.drover.model.fact.RecordedFailCount;
import dev.drover.model.status.ClockLag;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.FailureTimes;
import dev.drover.model.status.InstanceName;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reads fail counts from node attributes such as {@code fail-count-web#monitor_10000}. */
final class FailCountFacts {
  private FailCountFacts() {}

  static List<RecordedFailCount> of(NodeTable nodes, ResourceTable resources, ClockLag lag) {
    List<RecordedFailCount> facts = new ArrayList<>();
    for (NodeTable.NodeEntry node : nodes.entries()) {
      FailCount.read(node.attributes(), name -> failName(name, resources))
          .forEach((name, failCount) ->
              facts.add(
                  new RecordedFailCount(
                      name,
                      InstanceName.primitiveOf(name),
                      node.id(),
                      failCount.count().value(),
                      lag.secondsOnPresentClock(
                          Objects.requireNonNullElse(failCount.lastFailure(), 0L)))));
    }
    return facts;
  }

  /** Returns a fact for each failure whose time is known. */
  static List<CountedFailure> timesOf(NodeTable nodes, ResourceTable resources, ClockLag lag) {
    List<CountedFailure> facts = new ArrayList<>();
    for (NodeTable.NodeEntry node : nodes.entries()) {
      for (FailureTimes times : FailureTimes.read(node.attributes())) {
        String name = failName(times.resource(), resources);
        String primitive = InstanceName.primitiveOf(name);
        for (long seconds : times.seconds()) {
          long time = lag.secondsOnPresentClock(seconds);
          facts.add(new CountedFailure(name, primitive, node.id(), times.operation(), time));
        }
      }
    }
    return facts;
  }

  /** Instances of an anonymous clone share one count. */
  private static String failName(String name, ResourceTable resources) {
    ScheduledResource scheduledResource = resources.find(name);
    if (scheduledResource == null) {
      scheduledResource = resources.find(InstanceName.of(InstanceName.primitiveOf(name), 0));
    }
    if (scheduledResource == null) {
      return name;
    }
    ScheduledResource clone = scheduledResource.enclosingClone();
    return clone != null && clone.cloneOptions() != null && !clone.cloneOptions().globallyUnique()
        ? scheduledResource.baseName()
        : name;
  }
}
