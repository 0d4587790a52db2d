/**
 * Compares what clients may do with Apache Kafka: principals with different ACLs ({@link
 * io.tidemark.testing.conformance.access.TestPrincipals}) send the same requests, and get the same answers. Kafka's are recorded in
 * {@code kafka-answers.txt}.
 */
@NullMarked
package io.tidemark.testing.conformance.access;

import org.jspecify.annotations.NullMarked;
