/** Checks that regression tests fail without their fixes. */
@NullMarked
package dev.drover.daemon.simulation.reverts;

import org.jspecify.annotations.NullMarked;
