package dev.hookline.testsupport.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a slow test that is a variation of one that always runs. It runs only with {@code
 * -Dhookline.thorough=true}, as in the GitHub workflow.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ThoroughCondition.class)
public @interface Thorough {
  /** The invocations of a parameterized test that always run, counted from 1. */
  int[] except() default {};
}
