package io.tidemark.common.schema;

/**
 * A reason why one schema cannot read what another one writes.
 *
 * @param kind its name in the registry's API, such as {@code TYPE_MISMATCH}
 * @param path where it is, by the names of fields
 * @param description a sentence that names the field, and calls the two schemas the reader and the writer
 */
public record Incompatibility(String kind, String path, String description) {}
