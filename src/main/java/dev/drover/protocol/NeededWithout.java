package dev.drover.protocol;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks code that serves only nodes and commands without a capability, where their version cannot
 * be asked. It no longer compiles once the capability is deleted.
 */
@Retention(RetentionPolicy.SOURCE)
public @interface NeededWithout {
  /** The capability that makes the code unnecessary. */
  Capability value();
}
