package dev.drover.model.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a fact that only passes between built-in rules. Policies may still use it. */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface InternalFact {
  /** The first stage in which built-in rules conclude it. */
  Stage from();
}
