/** Rules: SQL files whose results become messages. */
package dev.hookline.worker.rule;
