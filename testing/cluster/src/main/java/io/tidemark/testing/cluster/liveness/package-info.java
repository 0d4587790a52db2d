/**
 * Counts ISR exits, fencings and elections of Tidemark and of Apache Kafka. The counts come from the files of the
 * metadata log, so they miss no short event, and cost the nodes nothing while they are measured.
 */
@NullMarked
package io.tidemark.testing.cluster.liveness;

import org.jspecify.annotations.NullMarked;
