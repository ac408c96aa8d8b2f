/**
 * Defines recorded decisions, and writes, reads and masks their files. The daemon records them, and
 * commands replay them.
 */
@NullMarked
package dev.drover.recording;

import org.jspecify.annotations.NullMarked;
