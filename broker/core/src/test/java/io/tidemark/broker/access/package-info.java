/** Tests of what all access rules share, and of the audit log. */
@NullMarked
package io.tidemark.broker.access;

import org.jspecify.annotations.NullMarked;
