/** Tests of the requests about share groups, over real connections. */
@NullMarked
package io.tidemark.broker.share.api;

import org.jspecify.annotations.NullMarked;
