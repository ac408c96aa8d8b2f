/** Sends commands to a cluster, and waits for the responses. */
@NullMarked
package dev.drover.client;

import org.jspecify.annotations.NullMarked;
