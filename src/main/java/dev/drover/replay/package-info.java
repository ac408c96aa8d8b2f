/** Makes recorded decisions again, and turns them into scenarios. */
@NullMarked
package dev.drover.replay;

import org.jspecify.annotations.NullMarked;
