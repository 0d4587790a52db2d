/** Scenarios of the group coordinator: membership in each protocol, and committed offsets. */
@NullMarked
package io.tidemark.testing.conformance.group;

import org.jspecify.annotations.NullMarked;
