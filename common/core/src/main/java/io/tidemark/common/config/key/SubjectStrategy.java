package io.tidemark.common.config.key;

import java.util.Arrays;

/** How the subject of a key or a value is named. Configs have the class names that Confluent's serializers use. */
public enum SubjectStrategy {
    /** {@code TOPIC-key} or {@code TOPIC-value}. */
    TOPIC_NAME("TopicNameStrategy"),
    /** The full name of the record's type. */
    RECORD_NAME("RecordNameStrategy"),
    /** The topic, a dash, and the full name of the record's type. */
    TOPIC_RECORD_NAME("TopicRecordNameStrategy");

    private final String simpleName;

    SubjectStrategy(String simpleName) {
        this.simpleName = simpleName;
    }

    /** Returns the strategy for a valid value of a config. */
    public static SubjectStrategy of(String className) {
        return Arrays.stream(values()).filter(each -> each.className().equals(className)).findAny()
                .orElseThrow();
    }

    static String[] classNames() {
        return Arrays.stream(values()).map(SubjectStrategy::className).toArray(String[]::new);
    }

    public String className() {
        return "io.confluent.kafka.serializers.subject." + simpleName;
    }
}
