/** Scenarios that write and read records, with idempotent and transactional producers too. */
@NullMarked
package io.tidemark.testing.conformance.record;

import org.jspecify.annotations.NullMarked;
