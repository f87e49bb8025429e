/**
 * How every process loads its settings: {@link dev.hookline.config.Settings} binds a YAML file to a
 * record.
 */
@NullMarked
package dev.hookline.config;

import org.jspecify.annotations.NullMarked;
