/**
 * Recognizes clients of container engines in commands, such as {@code docker run}, and finds and
 * stops the containers that outlive them.
 */
@NullMarked
package dev.drover.executor.container;

import org.jspecify.annotations.NullMarked;
