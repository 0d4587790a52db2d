/**
 * Decisions about delegation tokens (KIP-48): one creates, renews or expires a token, and a sweep removes those that
 * have expired. The broker checks before that the client may request tokens.
 *
 * <p>Pure functions. A token's HMAC is in the response to the client that creates it, and nowhere else. Threads: any;
 * in production the controller's shard.
 */
@NullMarked
package io.tidemark.controller.decision.token;

import org.jspecify.annotations.NullMarked;
