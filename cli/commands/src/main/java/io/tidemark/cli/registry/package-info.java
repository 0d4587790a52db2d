/**
 * The commands' client of a schema registry, Tidemark's or Confluent's, and the encoding of keys and values with its
 * schemas. Its objects block, and belong to the command's main thread. A command that uses no schema loads neither an
 * HTTP client nor a parser of schemas.
 */
@NullMarked
package io.tidemark.cli.registry;

import org.jspecify.annotations.NullMarked;
