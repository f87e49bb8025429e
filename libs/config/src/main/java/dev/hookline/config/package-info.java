/**
 * How every process loads its settings: {@link dev.hookline.config.Settings} binds a YAML file to a
 * record.
 */
package dev.hookline.config;
