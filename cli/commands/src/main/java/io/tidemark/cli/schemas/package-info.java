/**
 * {@code tidemark schemas}: the commands for the schema registry. They use its REST API alone, and connect to no Kafka
 * listener. {@code transfer} has the export and the import.
 */
@NullMarked
package io.tidemark.cli.schemas;

import org.jspecify.annotations.NullMarked;
