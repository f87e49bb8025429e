/** Pure functions that compare the senders' history with ClickHouse's tables. */
package dev.hookline.chaos.checker;
