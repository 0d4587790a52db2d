/**
 * What Avro and JSON Schema share to bound the work on untrusted input: the reading of JSON, a budget of steps, and
 * the comparison of schemas that may be recursive. An object with state serves one call, on the caller's thread.
 */
@NullMarked
package io.tidemark.common.schema.bounded;

import org.jspecify.annotations.NullMarked;
