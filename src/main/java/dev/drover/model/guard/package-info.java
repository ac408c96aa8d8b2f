/** Decides which services the nodes keep from being started outside the cluster, and how. */
@NullMarked
package dev.drover.model.guard;

import org.jspecify.annotations.NullMarked;
