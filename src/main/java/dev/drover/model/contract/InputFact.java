package dev.drover.model.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a fact that Drover inserts for the rules. It may be a {@link ConcludedFact}, too. */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface InputFact {
  /** The first stage whose rules see the inserted facts. */
  Stage from();
}
