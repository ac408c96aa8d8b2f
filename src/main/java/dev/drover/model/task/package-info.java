/** The names of operations and tasks. Rules see them as text. */
@NullMarked
package dev.drover.model.task;

import org.jspecify.annotations.NullMarked;
