/** PostgreSQL as a process. */
package dev.hookline.devstack.postgres;
