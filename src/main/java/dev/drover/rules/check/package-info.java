/** Combines the checks of rules, for {@code drover rules check} and the language server. */
@NullMarked
package dev.drover.rules.check;

import org.jspecify.annotations.NullMarked;
