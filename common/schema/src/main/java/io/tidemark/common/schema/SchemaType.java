package io.tidemark.common.schema;

/** The languages of schemas, in the order in which the registry lists them. */
public enum SchemaType {
    JSON,
    PROTOBUF,
    AVRO
}
