/** Tests of the validation of producers' batches. */
@NullMarked
package io.tidemark.broker.produce;

import org.jspecify.annotations.NullMarked;
