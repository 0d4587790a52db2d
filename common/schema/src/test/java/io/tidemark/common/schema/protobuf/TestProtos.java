package io.tidemark.common.schema.protobuf;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.SchemaType;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Parses the schemas of tests. */
final class TestProtos {

    static final String PROTO3 = "syntax = 'proto3'; package shop; ";

    private TestProtos() {}

    /** Parses a schema whose references are given as a path, a text, a path, and so on. */
    static ProtobufSchema parse(String text, String... references) {
        SequencedMap<String, String> byPath = new LinkedHashMap<>();
        for (int i = 0; i < references.length; i += 2)
            byPath.put(references[i], references[i + 1]);
        return ProtobufSchema.parse(new SchemaSource(SchemaType.PROTOBUF, text, byPath));
    }

    static String serialized(ProtobufSchema schema) {
        return schema.formatted("serialized").orElseThrow();
    }

    static String base64(FileDescriptorProto file) {
        return Base64.getEncoder().encodeToString(file.toByteArray());
    }
}
