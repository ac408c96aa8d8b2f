/** The protocol by which one of two members continues without the other. */
@NullMarked
package dev.drover.daemon.pair;

import org.jspecify.annotations.NullMarked;
