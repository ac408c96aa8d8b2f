/** The option {@code --watch}, which repeats a command whenever one of its files is saved. */
@NullMarked
package dev.drover.cli.watch;

import org.jspecify.annotations.NullMarked;
