package dev.drover.model.fact;

/** A conclusion that names one of the only nodes on which a primitive may run. */
public interface Confinement extends HasReason {
  String resource();

  String node();
}
