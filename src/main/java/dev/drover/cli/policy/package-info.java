/** The commands that list, check, create and deploy rules. */
@NullMarked
package dev.drover.cli.policy;

import org.jspecify.annotations.NullMarked;
