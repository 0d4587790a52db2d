/** Tests of the quotas' arithmetic, also against Kafka's own classes. */
@NullMarked
package io.tidemark.common.quota;

import org.jspecify.annotations.NullMarked;
