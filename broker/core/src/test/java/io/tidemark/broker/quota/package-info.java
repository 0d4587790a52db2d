/** Tests of the quotas on requests, with real connections and logs. */
@NullMarked
package io.tidemark.broker.quota;

import org.jspecify.annotations.NullMarked;
