/** Tests of the group coordinator. */
@NullMarked
package io.tidemark.broker.group;

import org.jspecify.annotations.NullMarked;
