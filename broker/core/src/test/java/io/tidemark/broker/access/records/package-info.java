/** Tests of the access rules of requests about records. */
@NullMarked
package io.tidemark.broker.access.records;

import org.jspecify.annotations.NullMarked;
