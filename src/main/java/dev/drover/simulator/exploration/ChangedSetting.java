package dev.drover.simulator.exploration;

import dev.drover.format.yaml.ClusterFileComparison;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.TicketConstraint;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A part in which two configurations differ: an option, a default, a node, an outermost resource, a
 * constraint, the fencing levels or the tags.
 *
 * @param description the lines of {@code config diff} for the part
 * @param reverted the changed configuration, with that part as it is in the baseline
 */
record ChangedSetting(String description, Configuration reverted) {
  /** Each one is a copy of the configuration, and costs a simulation for each difference. */
  private static final int MAX_SETTINGS = 100;

  /** Returns the changed parts, or one that stands for all of them if they are too many. */
  static List<ChangedSetting> between(Configuration before, Configuration after) {
    if (before.equals(after)) {
      return List.of();
    }
    List<Configuration> reverted = revertEachPart(before, after);
    if (reverted.size() > MAX_SETTINGS) {
      return List.of(new ChangedSetting(reverted.size() + " parts of the configuration", before));
    }
    return reverted.stream()
        .map(each -> new ChangedSetting(describe(each, after), each))
        .filter(setting -> !setting.description.isEmpty())
        .toList();
  }

  private static String describe(Configuration reverted, Configuration after) {
    return String.join(
        "; ",
        ClusterFileComparison.Difference.lines(
            ClusterFileComparison.differences(reverted, after, Secrets.WITHOUT_METADATA)));
  }

  private static List<Configuration> revertEachPart(Configuration before, Configuration after) {
    List<Configuration> all = new ArrayList<>();
    Configuration.ConstraintsByType constraints =
        new Configuration.ConstraintsByType(
            after.locations(), after.colocations(), after.orders(), after.tickets());
    for (var options : revertEachValue(before.options(), after.options())) {
      all.add(withSettings(after, options, after.resourceDefaults(), after.operationDefaults()));
    }
    for (var defaults : revertEachValue(before.resourceDefaults(), after.resourceDefaults())) {
      all.add(withSettings(after, after.options(), defaults, after.operationDefaults()));
    }
    for (var defaults : revertEachValue(before.operationDefaults(), after.operationDefaults())) {
      all.add(withSettings(after, after.options(), after.resourceDefaults(), defaults));
    }
    revertEachItem(before.nodes(), after.nodes(), NodeConfig::name)
        .forEach(nodes -> all.add(after.withNodes(nodes)));
    revertEachItem(before.resources(), after.resources(), ResourceConfig::id)
        .forEach(resources -> all.add(after.withResources(resources)));
    revertEachConstraint(before, constraints).forEach(each -> all.add(after.withConstraints(each)));
    if (!before.fencingLevels().equals(after.fencingLevels())) {
      all.add(withLevelsAndTags(after, before.fencingLevels(), after.tags()));
    }
    if (!before.tags().equals(after.tags())) {
      all.add(withLevelsAndTags(after, after.fencingLevels(), before.tags()));
    }
    return all;
  }

  private static List<Configuration.ConstraintsByType> revertEachConstraint(
      Configuration before, Configuration.ConstraintsByType after) {
    List<Configuration.ConstraintsByType> all = new ArrayList<>();
    var locations = after.locations();
    var colocations = after.colocations();
    var orders = after.orders();
    var tickets = after.tickets();
    for (var other : revertEachItem(before.locations(), locations, LocationConstraint::id)) {
      all.add(new Configuration.ConstraintsByType(other, colocations, orders, tickets));
    }
    for (var other : revertEachItem(before.colocations(), colocations, ColocationConstraint::id)) {
      all.add(new Configuration.ConstraintsByType(locations, other, orders, tickets));
    }
    for (var other : revertEachItem(before.orders(), orders, OrderConstraint::id)) {
      all.add(new Configuration.ConstraintsByType(locations, colocations, other, tickets));
    }
    for (var other : revertEachItem(before.tickets(), tickets, TicketConstraint::id)) {
      all.add(new Configuration.ConstraintsByType(locations, colocations, orders, other));
    }
    return all;
  }

  /** Returns a list for each item that differs, in which only that item is as before. */
  private static <T> List<List<T>> revertEachItem(
      List<T> before, List<T> after, Function<T, String> name) {
    List<String> formerNames = before.stream().map(name).toList();
    List<String> presentNames = after.stream().map(name).toList();
    Set<String> names = new LinkedHashSet<>(presentNames);
    names.addAll(formerNames);
    List<List<T>> lists = new ArrayList<>();
    for (String each : names) {
      int former = formerNames.indexOf(each);
      int present = presentNames.indexOf(each);
      List<T> reverted = new ArrayList<>(after);
      if (former < 0) {
        reverted.remove(present);
      } else if (present < 0) {
        reverted.add(Math.min(former, after.size()), before.get(former));
      } else {
        reverted.set(present, before.get(former));
      }
      if (!reverted.equals(after)) {
        lists.add(reverted);
      }
    }
    // The order of nodes and resources breaks ties.
    return lists.isEmpty() && !before.equals(after) ? List.of(before) : lists;
  }

  /** Does the same for named values. Sets with conditions are reverted as a whole. */
  private static List<List<SettingSet>> revertEachValue(
      List<SettingSet> before, List<SettingSet> after) {
    if (Stream.concat(before.stream(), after.stream()).anyMatch(set -> set.condition() != null)) {
      return revertEachItem(before, after, SettingSet::id);
    }
    Map<String, String> former = SettingSet.combine(before);
    Map<String, String> present = SettingSet.combine(after);
    Set<String> names = new TreeSet<>(present.keySet());
    names.addAll(former.keySet());
    names.removeIf(name -> Objects.equals(former.get(name), present.get(name)));
    List<List<SettingSet>> lists = new ArrayList<>();
    for (String name : names) {
      List<SettingSet> reverted = new ArrayList<>(SettingSet.without(after, name::equals));
      String value = former.get(name);
      if (value != null) {
        reverted.add(SettingSet.unconditional("reverted-" + name, Map.of(name, value)));
      }
      lists.add(reverted);
    }
    return lists;
  }

  private static Configuration withSettings(
      Configuration base,
      List<SettingSet> options,
      List<SettingSet> resourceDefaults,
      List<SettingSet> operationDefaults) {
    return new Configuration(
        options,
        base.nodes(),
        base.resources(),
        base.locations(),
        base.colocations(),
        base.orders(),
        base.tickets(),
        resourceDefaults,
        operationDefaults,
        base.fencingLevels(),
        base.tags(),
        base.alerts(),
        base.fileDefaults());
  }

  private static Configuration withLevelsAndTags(
      Configuration base, List<Configuration.FencingLevel> levels, Map<String, List<String>> tags) {
    return new Configuration(
        base.options(),
        base.nodes(),
        base.resources(),
        base.locations(),
        base.colocations(),
        base.orders(),
        base.tickets(),
        base.resourceDefaults(),
        base.operationDefaults(),
        levels,
        tags,
        base.alerts(),
        base.fileDefaults());
  }
}
