/**
 * Compares GitHub's lists of deliveries with the stored events, and has the missing ones sent
 * again.
 */
package dev.hookline.importer.reconcile;
