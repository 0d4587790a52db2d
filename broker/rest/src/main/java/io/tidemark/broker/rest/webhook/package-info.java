/**
 * Webhooks: which key and headers the body of a request gets, and the signatures that replace a login. All of it is
 * immutable. The listener checks a signature before it passes a call on, and the routes that write store the record.
 */
@NullMarked
package io.tidemark.broker.rest.webhook;

import org.jspecify.annotations.NullMarked;
