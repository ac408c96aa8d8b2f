/** Records the input of each decision that has actions, so that it can be replayed later. */
@NullMarked
package dev.drover.daemon.recording;

import org.jspecify.annotations.NullMarked;
