/**
 * Migrates the rules that any release has stored to today's names. No other package knows the
 * facts, rules and fingerprints of earlier releases.
 */
@NullMarked
package dev.drover.rules.migration;

import org.jspecify.annotations.NullMarked;
