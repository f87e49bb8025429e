/** Clients of the providers' APIs: authentication, pagination, rate limits and retries. */
@NullMarked
package dev.hookline.reconciler.api;

import org.jspecify.annotations.NullMarked;
