/** Tests of requests for the records of partitions. */
@NullMarked
package io.tidemark.broker.api.records;

import org.jspecify.annotations.NullMarked;
