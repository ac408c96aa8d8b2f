package dev.drover.model.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a fact that rules conclude and Drover acts on. */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface ConcludedFact {
  /** The first stage in which built-in rules conclude it; if none does, the usual stage. */
  Stage from();

  /** The last stage in which a rule can conclude it with effect. */
  Stage until();
}
