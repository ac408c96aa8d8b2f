/** Tests the links of the manual, and its reference against rules, schemas and code. */
@NullMarked
package dev.drover.docs;

import org.jspecify.annotations.NullMarked;
