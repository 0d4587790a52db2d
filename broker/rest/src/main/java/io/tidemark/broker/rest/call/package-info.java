/**
 * What all routes share: a call with its parameters, JSON bodies that keep each value as it was sent, replies, errors and
 * metrics. Nothing here does I/O; a body is parsed by one worker.
 */
@NullMarked
package io.tidemark.broker.rest.call;

import org.jspecify.annotations.NullMarked;
