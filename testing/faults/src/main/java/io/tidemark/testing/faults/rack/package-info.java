/**
 * What {@code scripts/faults --racks} checks in addition: that each partition has a replica in each rack, and that
 * writes with acks=all go on while a rack is away.
 */
@NullMarked
package io.tidemark.testing.faults.rack;

import org.jspecify.annotations.NullMarked;
