package dev.drover.model.task;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field of a fact, or a parameter of its methods, whose text names a task. The compiler of
 * rules rejects a literal that is none of the possible tasks.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.PARAMETER})
public @interface NamesTask {
  TaskRange value();
}
