/**
 * A model of the protocol by which a synchronous PostgreSQL primary continues alone, and an
 * exhaustive search of it. {@link dev.drover.eligibility.Protocol} has the orders of steps.
 */
package dev.drover.eligibility;
