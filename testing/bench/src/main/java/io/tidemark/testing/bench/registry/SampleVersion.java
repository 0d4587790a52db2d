package io.tidemark.testing.bench.registry;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One of any number of distinct Avro schemas, of 1 kB on average. Each version of a subject adds an optional field.
 *
 * @param number from 1
 */
record SampleVersion(int number) {
    static final int PER_SUBJECT = 10;

    private static final int COMMON_FIELDS = 9;
    private static final List<String> TYPES = List.of("string", "long", "double", "boolean");

    String subject() {
        return "orders.events-" + subjectNumber() + "-value";
    }

    int version() {
        return (number - 1) % PER_SUBJECT + 1;
    }

    String schema() {
        String fields = IntStream.range(0, COMMON_FIELDS + version()).mapToObj(SampleVersion::field)
                .collect(Collectors.joining(","));
        return """
                {"type":"record","name":"Event%d","namespace":"com.example.orders","fields":[%s]}"""
                .formatted(subjectNumber(), fields);
    }

    private static String field(int index) {
        return """
                {"name":"attribute_%d","type":["null","%s"],"default":null}"""
                .formatted(index, TYPES.get(index % TYPES.size()));
    }

    private int subjectNumber() {
        return (number - 1) / PER_SUBJECT;
    }
}
