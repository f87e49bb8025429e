/** What is a deployment, which service and rollout it belongs to, and which changes it delivers. */
@NullMarked
package dev.hookline.facts.deployment;

import org.jspecify.annotations.NullMarked;
