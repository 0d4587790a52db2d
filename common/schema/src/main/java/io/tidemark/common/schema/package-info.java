/**
 * What the registry, the brokers' validation and the commands need of a schema, whatever its type. The packages below
 * implement it for Avro, Protobuf and JSON Schema. All of it is immutable, and does no I/O.
 */
@NullMarked
package io.tidemark.common.schema;

import org.jspecify.annotations.NullMarked;
