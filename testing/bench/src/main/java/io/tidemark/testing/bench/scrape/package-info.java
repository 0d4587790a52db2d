/**
 * The benchmark of metrics: a node with 10,000 partitions, and what a scraper that asks it every second changes for a
 * client.
 */
@NullMarked
package io.tidemark.testing.bench.scrape;

import org.jspecify.annotations.NullMarked;
