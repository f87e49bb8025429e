package dev.hookline.chaos.nemesis;

/** What a fault affects or depends on. Concurrent faults share no resource. */
public enum Resource {
  GATEWAY,
  KAFKA,
  REDIS,
  JOB,
  CLICKHOUSE,
  WORKER
}
