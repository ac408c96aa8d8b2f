/** Serves the web page of {@code drover console}, which uses a cluster as the command line does. */
@NullMarked
package dev.drover.cli.console;

import org.jspecify.annotations.NullMarked;
