package io.tidemark.common.config;

import io.tidemark.common.config.key.SubjectStrategy;
import io.tidemark.common.config.key.TopicKeys;
import org.jspecify.annotations.Nullable;

/**
 * What a topic with schema validation requires of its records.
 *
 * @param keys null if keys are not validated
 * @param values null if values are not validated
 * @param context that of the subjects; begins with a dot
 * @param decodesPayloads whether what follows a schema's id must match the schema
 */
public record SchemaRules(@Nullable SubjectStrategy keys, @Nullable SubjectStrategy values, String context,
        boolean decodesPayloads) {

    /** Returns null if the topic validates neither keys nor values. */
    public static @Nullable SchemaRules of(TopicConfig topic) {
        boolean keys = topic.get(TopicKeys.KEY_SCHEMA_VALIDATION);
        boolean values = topic.get(TopicKeys.VALUE_SCHEMA_VALIDATION);
        if (!keys && !values)
            return null;
        return new SchemaRules(
                keys ? SubjectStrategy.of(topic.get(TopicKeys.KEY_SUBJECT_NAME_STRATEGY)) : null,
                values ? SubjectStrategy.of(topic.get(TopicKeys.VALUE_SUBJECT_NAME_STRATEGY)) : null,
                withDot(topic.get(TopicKeys.SCHEMA_VALIDATION_CONTEXT_NAME)),
                topic.get(TopicKeys.SCHEMA_PAYLOAD_VALIDATION));
    }

    private static String withDot(String context) {
        if (context.equals("default"))
            return ".";
        return context.startsWith(".") ? context : "." + context;
    }
}
