/**
 * The test of ordinary days: the shipped cluster files under every ordinary event and every pair of
 * them. {@link dev.drover.daemon.simulation.days.OrdinaryDay} judges a day only by its steps and
 * the true state of the machines. See docs/contributing/testing.md.
 */
package dev.drover.daemon.simulation.days;
