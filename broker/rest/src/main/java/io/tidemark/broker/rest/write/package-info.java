/**
 * Writes records by Confluent's routes v2 and v3. A body becomes {@code SubmittedRecord}s that point into it; once all of them
 * are encoded, a {@code TopicWrite} sends them to their leaders. So an invalid request writes nothing.
 */
@NullMarked
package io.tidemark.broker.rest.write;

import org.jspecify.annotations.NullMarked;
