package dev.drover.takeover;

import org.jspecify.annotations.Nullable;

/** What never changes after a loss. This is no record, so that states hash it by identity. */
final class Setting {
  private final Design design;
  private final Scene scene;
  private final Lineup lineup;
  private final Device device;
  private final Timetable ofA;
  private final Timetable ofB;

  Setting(Design design, Scene scene, Lineup lineup) {
    this.design = design;
    this.scene = scene;
    this.lineup = lineup;
    this.device = scene.device().within(lineup.tighterSlot());
    this.ofA = new Timetable(design, lineup.ofA(), Name.A, scene.turns());
    this.ofB = new Timetable(design, lineup.ofB(), Name.B, scene.turns());
  }

  Design design() {
    return design;
  }

  Scene scene() {
    return scene;
  }

  Lineup lineup() {
    return lineup;
  }

  Device device() {
    return device;
  }

  @Nullable Name favoured() {
    return lineup.favoured();
  }

  Timetable timetable(Name member) {
    return member == Name.A ? ofA : ofB;
  }
}
