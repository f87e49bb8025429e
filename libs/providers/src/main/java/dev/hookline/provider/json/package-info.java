/** Reads selected fields of a JSON body in one pass, with bounded memory. */
package dev.hookline.provider.json;
