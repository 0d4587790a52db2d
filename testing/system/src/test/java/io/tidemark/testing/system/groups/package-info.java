/**
 * Tests of consumer groups under load while brokers stop and restart. Each member is a Kafka consumer on a thread of
 * its own; the members and the producer record their operations per partition, and the test checks the result at the
 * end.
 */
@NullMarked
package io.tidemark.testing.system.groups;

import org.jspecify.annotations.NullMarked;
