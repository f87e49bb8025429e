package dev.hookline.chaos.nemesis;

/**
 * A component that a fault affects or depends on. Faults run concurrently only if they share no
 * resource.
 */
public enum Resource {
  GATEWAY,
  KAFKA,
  REDIS,
  JOB,
  CLICKHOUSE,
  WORKER
}
