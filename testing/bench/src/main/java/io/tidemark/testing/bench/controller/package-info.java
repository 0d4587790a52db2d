/**
 * The parts of {@link io.tidemark.testing.bench.ControllerBench}: images, fencing, failover and topics of many
 * partitions.
 */
@NullMarked
package io.tidemark.testing.bench.controller;

import org.jspecify.annotations.NullMarked;
