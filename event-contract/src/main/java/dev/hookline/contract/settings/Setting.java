package dev.hookline.contract.settings;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Default and limits of a record's component that {@link Settings} binds, each written as in the
 * file, such as {@code 8s}. A component without a default must be in the file.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Setting {

  /** The default; empty: the file must have a value, unless the component is an Optional. */
  String value() default "";

  /** The least value, included; of a list or map the least size. Empty: no limit. */
  String min() default "";

  /** The greatest value, included; of a list or map the greatest size. Empty: no limit. */
  String max() default "";

  /** A value that would do, for the message about one that is missing or wrong. */
  String example() default "";

  /** Whether this value may be written in place of its section. Only for the first component. */
  boolean shorthand() default false;
}
