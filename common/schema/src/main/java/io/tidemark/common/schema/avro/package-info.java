/**
 * Avro schemas. Apache Avro parses and prints them, and encodes single values. Its datum readers are not used: they
 * allocate what a payload claims, and load the classes that a schema names.
 */
@NullMarked
package io.tidemark.common.schema.avro;

import org.jspecify.annotations.NullMarked;
