package io.tidemark.common.schema.parse;

import io.tidemark.common.schema.CompatibilityPolicy;
import io.tidemark.common.schema.ParsedSchema;
import io.tidemark.common.schema.SchemaSource;
import io.tidemark.common.schema.SchemaType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Schemas and values for tests, written with single quotes. */
public final class SchemaLiterals {

    private SchemaLiterals() {}

    public static String quoted(String text) {
        return text.replace('\'', '"');
    }

    public static ParsedSchema avro(String text, String... namesAndTexts) {
        return parse(SchemaType.AVRO, text, namesAndTexts);
    }

    public static ParsedSchema json(String text, String... namesAndTexts) {
        return parse(SchemaType.JSON, text, namesAndTexts);
    }

    /** Returns an Avro record with fields of the given types, named a, b and so on. */
    public static String record(String name, String... types) {
        return IntStream.range(0, types.length)
                .mapToObj(i -> "{'name':'" + (char) ('a' + i) + "','type':" + types[i] + "}")
                .collect(Collectors.joining(",", "{'type':'record','name':'" + name + "','fields':[", "]}"));
    }

    /** Returns the kind and the path of each incompatibility. */
    public static List<String> reasons(ParsedSchema reader, ParsedSchema writer) {
        return reader.checkReads(writer, CompatibilityPolicy.STRICT).stream()
                .map(reason -> (reason.kind() + " " + reason.path()).strip()).toList();
    }

    private static ParsedSchema parse(SchemaType type, String text, String... namesAndTexts) {
        SequencedMap<String, String> dependencies = new LinkedHashMap<>();
        for (int i = 0; i < namesAndTexts.length; i += 2)
            dependencies.put(namesAndTexts[i], quoted(namesAndTexts[i + 1]));
        return SchemaParser.parse(new SchemaSource(type, quoted(text), dependencies));
    }
}
