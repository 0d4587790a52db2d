package io.tidemark.common.schema;

/** How JSON schemas are compared. */
public enum CompatibilityPolicy {
    /** The reader must accept every document that the writer's schema accepts. */
    STRICT,
    /** Optional properties may also be added to open objects and removed from closed ones, and objects may be closed. */
    LENIENT
}
