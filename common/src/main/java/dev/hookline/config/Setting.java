package dev.hookline.config;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the default and limits of a record component that {@link Settings} binds. Values are
 * written as in the YAML file, such as {@code 8s}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {

  /**
   * The default value. Without one, a single-valued setting is required unless it is an Optional.
   */
  String value() default "";

  /** The minimum value, or the minimum size of a list or map; inclusive. Empty means no limit. */
  String min() default "";

  /** The maximum value, or the maximum size of a list or map; inclusive. Empty means no limit. */
  String max() default "";

  /** A valid value, shown in error messages. */
  String example() default "";

  /**
   * Whether the enclosing section may be abbreviated to this setting's value, so that {@code
   * section: x} means {@code section: {setting: x}}. It applies only to the first record component.
   */
  boolean shorthand() default false;

  /** Whether a list of one value may be written without brackets. */
  boolean bracketsOptional() default false;

  /** Whether the spaces around a quoted value, or around a list's values, are a part of it. */
  boolean keepsSpaces() default false;

  /**
   * Whether an empty value turns off the whole optional section, which lets an environment variable
   * disable the section. It applies only to the first record component.
   */
  boolean emptyDisablesSection() default false;
}
