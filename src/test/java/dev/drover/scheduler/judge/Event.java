package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Cluster.Location;
import dev.drover.scheduler.judge.Resource.Service;

/** Something that happens to a settled cluster. */
sealed interface Event {
  void applyTo(Situation situation);

  /** Returns the event in the syntax of a scenario file. */
  String yaml();

  /** A node loses power, and with it the counts of its failures. */
  record NodeLost(String node) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.lostNodes.add(node);
      situation.failures.removeIf(failure -> failure.node().equals(node));
    }

    @Override
    public String yaml() {
      return "{loses-power: %s}".formatted(node);
    }
  }

  record NodeReturns(String node) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.lostNodes.remove(node);
    }

    @Override
    public String yaml() {
      return "{comes-up: %s}".formatted(node);
    }
  }

  record StandbyBegins(String node) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.standbyNodes.add(node);
    }

    @Override
    public String yaml() {
      return "{standby: %s}".formatted(node);
    }
  }

  record StandbyEnds(String node) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.standbyNodes.remove(node);
    }

    @Override
    public String yaml() {
      return "{unstandby: %s}".formatted(node);
    }
  }

  /** A monitor finds once that a service has died. */
  record Failure(Service service, String node) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.failures.add(this);
    }

    @Override
    public String yaml() {
      return "{fails: {resource: %s, operation: monitor, on: %s, code: 7, times: 1}}"
          .formatted(service.id, node);
    }
  }

  record Ban(Location location) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.bans.add(location);
    }

    @Override
    public String yaml() {
      return "{add-constraint: %s}".formatted(ScenarioFile.location(location));
    }
  }

  record BanLifted(Location location) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.bans.remove(location);
    }

    @Override
    public String yaml() {
      return "{remove-constraint: %s}".formatted(location.id());
    }
  }

  record Disabled(Resource resource) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.disabled.add(resource);
    }

    @Override
    public String yaml() {
      return "{resource-options: {resource: %s, values: {target-role: Stopped}}}"
          .formatted(resource.id);
    }
  }

  record Enabled(Resource resource) implements Event {
    @Override
    public void applyTo(Situation situation) {
      situation.disabled.remove(resource);
    }

    @Override
    public String yaml() {
      return "{resource-options: {resource: %s, values: {target-role: }}}".formatted(resource.id);
    }
  }
}
