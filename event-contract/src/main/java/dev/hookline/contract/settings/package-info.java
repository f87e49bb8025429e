/**
 * Loads the settings of every process. {@link dev.hookline.contract.settings.Settings} binds a YAML
 * file to a record.
 */
package dev.hookline.contract.settings;
