@NullMarked
package io.tidemark.broker.share.deadletter;

import org.jspecify.annotations.NullMarked;
