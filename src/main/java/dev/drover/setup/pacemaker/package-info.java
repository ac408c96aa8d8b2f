/** Takes the nodes and the configuration over from Pacemaker, and hands them back. */
@NullMarked
package dev.drover.setup.pacemaker;

import org.jspecify.annotations.NullMarked;
