package io.tidemark.common.wire;

import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A decoded response. Its records and byte buffers are views of the frame's memory, valid until the frame is released.
 *
 * @param version the version that the body was written in: the request's, or 0 for an ApiVersions response with the
 *             error UNSUPPORTED_VERSION
 */
public record DecodedResponse(ResponseHeaderData header, short version, ApiMessage body) {}
