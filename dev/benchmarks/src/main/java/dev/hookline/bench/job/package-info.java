/** The job on a Flink cluster of processes: its rate, its state, and the audit of its rows. */
package dev.hookline.bench.job;
