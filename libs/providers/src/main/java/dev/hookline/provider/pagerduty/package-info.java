/** PagerDuty: webhook subscriptions (v3). */
package dev.hookline.provider.pagerduty;
