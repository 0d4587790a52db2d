package io.tidemark.broker.registry.validation;

import io.tidemark.broker.registry.state.SchemaContent;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.schema.SchemaType;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** The record names that the pool has found by parsing schemas, for the shards. Safe on any thread; reads take no lock. */
final class RecordNames {
    private static final int MAX_NAMES = 10_000;
    private static final int MAX_NAME_CHARS = 255;

    private record Key(SchemaType type, UUID guid) {
        Key(SubjectVersion version) {
            this(version.content().type(), version.guid());
        }
    }

    private final Map<Key, String> names = new ConcurrentHashMap<>();

    Optional<String> known(SubjectVersion version) {
        return Optional.ofNullable(names.get(new Key(version)));
    }

    /** Keeps a name if all records of the schema have it. */
    void add(SubjectVersion version, String name) {
        if (hasSeveralTypes(version.content()) || name.length() > MAX_NAME_CHARS)
            return;
        if (names.size() >= MAX_NAMES)
            names.clear();
        names.putIfAbsent(new Key(version), name);
    }

    /** Each record chooses one of a Protobuf schema's messages, or a branch of an Avro union. */
    private static boolean hasSeveralTypes(SchemaContent content) {
        return switch (content.type()) {
            case PROTOBUF -> true;
            case AVRO -> !content.text().startsWith("{");
            case JSON -> false;
        };
    }
}
