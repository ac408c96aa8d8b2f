/** Loads what commands work on: rules, cluster files, scenarios, and the agents of this machine. */
@NullMarked
package dev.drover.loading;

import org.jspecify.annotations.NullMarked;
