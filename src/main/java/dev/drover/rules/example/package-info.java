/** Reads and runs rule examples, which test one rule with given facts. */
@NullMarked
package dev.drover.rules.example;

import org.jspecify.annotations.NullMarked;
