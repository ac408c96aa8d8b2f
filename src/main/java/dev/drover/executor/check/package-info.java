/** Runs the health checks and role commands of resources. */
@NullMarked
package dev.drover.executor.check;

import org.jspecify.annotations.NullMarked;
