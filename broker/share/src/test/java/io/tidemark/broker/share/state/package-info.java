/** Tests of the share coordinator. */
@NullMarked
package io.tidemark.broker.share.state;

import org.jspecify.annotations.NullMarked;
