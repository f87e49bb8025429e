/**
 * Kafka, Redis and ClickHouse as containers, for tests on the official images. A module that uses
 * them needs Testcontainers as a test dependency.
 */
@NullMarked
package dev.hookline.testsupport.container;

import org.jspecify.annotations.NullMarked;
