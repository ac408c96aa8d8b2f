/**
 * Describes the configured fencing devices and levels. The scheduler decides with them, and the
 * package {@code fencing} runs the devices.
 */
@NullMarked
package dev.drover.devices;

import org.jspecify.annotations.NullMarked;
