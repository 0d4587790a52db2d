/**
 * The requests by which clients push their metrics (KIP-714): a client asks what it shall push, and then does so at the
 * agreed interval. The handlers pass both to {@link io.tidemark.broker.telemetry.ClientTelemetry}.
 */
@NullMarked
package io.tidemark.broker.api.telemetry;

import org.jspecify.annotations.NullMarked;
