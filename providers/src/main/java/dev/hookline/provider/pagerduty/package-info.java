/** PagerDuty: webhook subscriptions (v3). */
@NullMarked
package dev.hookline.provider.pagerduty;

import org.jspecify.annotations.NullMarked;
