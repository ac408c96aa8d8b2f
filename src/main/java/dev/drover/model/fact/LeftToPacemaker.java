package dev.drover.model.fact;

/** The cluster neither manages resources nor fences nodes, because Pacemaker may do so. */
public record LeftToPacemaker() {}
