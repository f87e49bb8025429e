/** Loads, templates, runs and records SQL files. */
package dev.hookline.schema.internal;
