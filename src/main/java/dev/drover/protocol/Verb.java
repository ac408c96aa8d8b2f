package dev.drover.protocol;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the verb of a request. The components of an {@link OperatorRequest} with this annotation
 * are its arguments: see {@link ArgumentBinding}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@interface Verb {
  String value();
}
