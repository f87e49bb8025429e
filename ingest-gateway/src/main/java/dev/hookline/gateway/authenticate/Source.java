package dev.hookline.gateway.authenticate;

import dev.hookline.config.Secret;
import dev.hookline.gateway.limit.TokenBucket;
import dev.hookline.provider.Provider;
import java.util.Optional;

/**
 * The source of an authenticated delivery, as it was configured at that moment.
 *
 * @param secret the secret that matched
 * @param rateLimit that of the source's organisation; the request has already taken one token
 */
public record Source(Provider provider, Secret secret, Optional<TokenBucket> rateLimit) {}
