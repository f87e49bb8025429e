package dev.hookline.testsupport.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Marks a test that takes minutes and is a variation of one that always runs. It runs only with
 * {@code -Dhookline.thorough=true}, as in the GitHub workflow.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(
    named = "hookline.thorough",
    matches = "true",
    disabledReason = "a slow variation of another test: add -Dhookline.thorough=true")
public @interface Thorough {}
