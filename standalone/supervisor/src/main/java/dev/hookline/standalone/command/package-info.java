/** The commands up, down and logs. */
package dev.hookline.standalone.command;
