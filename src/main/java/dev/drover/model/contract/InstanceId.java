package dev.drover.model.contract;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field of a fact that names a resource inside of a clone or bundle only with an instance
 * number: {@code db:0}, never {@code db}. {@code rules check} reports a comparison with the latter.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface InstanceId {}
