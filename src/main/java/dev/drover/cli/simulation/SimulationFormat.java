package dev.drover.cli.simulation;

/** The format in which {@code drover simulate} or {@code drover history} writes its result. */
enum SimulationFormat {
  TEXT,
  JSON,
  HTML
}
