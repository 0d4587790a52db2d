/**
 * The client of a schema registry, Tidemark's or Confluent's, the comparison of schemas, and the encoding of keys and
 * values with them. A caller that uses no schema loads neither an HTTP client nor a parser of schemas.
 */
@NullMarked
package io.tidemark.common.admin.registry;

import org.jspecify.annotations.NullMarked;
