package dev.drover.simulator.report;

/**
 * A cause for which a run of tests fails, although it belongs to no single test.
 *
 * @param requirement what should be true; a CI server shows it as the name of a test
 * @param summary what is true instead, in one line
 * @param details the warnings or rules that it is about
 */
public record RunFailure(String requirement, String summary, String details) {}
