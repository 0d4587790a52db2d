/**
 * The broker's side of deleted topics that are kept. {@code DeletedTopicService} lists them from the metadata, and
 * forwards undeletes and purges to the active controller once {@code DeletedTopicAccess} and {@code TopicReaders} permit
 * them. {@code EarlyPurges} asks for purges when a disk or a budget runs short.
 *
 * <p>Timers run on the shard that applies the metadata, and all longer work on I/O threads.
 */
@NullMarked
package io.tidemark.broker.deleted;

import org.jspecify.annotations.NullMarked;
