/** The notifications of Alertmanager and Grafana. */
package dev.hookline.provider.alertmanager;
