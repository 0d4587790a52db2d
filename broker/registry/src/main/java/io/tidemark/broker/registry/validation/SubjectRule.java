package io.tidemark.broker.registry.validation;

import io.tidemark.broker.registry.state.RegistryImage;
import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.broker.registry.state.SubjectVersion;
import io.tidemark.common.config.SchemaRules;
import io.tidemark.common.config.key.SubjectStrategy;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The subjects under which the schemas of a topic's keys, or of its values, must be registered. */
record SubjectRule(String topic, RecordSide side, SubjectStrategy strategy, String context) {

    /** Returns null if the side is not validated. */
    static @Nullable SubjectRule of(String topic, RecordSide side, SchemaRules rules) {
        SubjectStrategy strategy = side == RecordSide.KEY ? rules.keys() : rules.values();
        return strategy == null ? null : new SubjectRule(topic, side, strategy, rules.context());
    }

    /**
     * Returns the version that permits a schema.
     *
     * @param recordName returns the name of the record's type, given any version with its schema
     */
    Optional<SubjectVersion> find(RegistryImage image, SchemaIdentifier schema,
            Function<SubjectVersion, Optional<String>> recordName) {
        Optional<SubjectName> subject = strategy == SubjectStrategy.TOPIC_NAME
                ? Optional.of(subject(side.noun()))
                : schema.versionsIn(image, new SubjectName(context, "")).findFirst().flatMap(recordName)
                        .filter(name -> !name.isEmpty()).map(this::subject);
        return subject.flatMap(
                each -> schema.versionsIn(image, image.resolveAlias(each)).filter(SubjectVersion::isLive)
                        .findFirst());
    }

    /** Describes the subject. It omits the record's name, which is part of a schema that the producer may not read. */
    String describe() {
        return subject(strategy == SubjectStrategy.TOPIC_NAME ? side.noun() : "<record name>").toString();
    }

    private SubjectName subject(String ending) {
        return new SubjectName(context,
                strategy == SubjectStrategy.RECORD_NAME ? ending : topic + "-" + ending);
    }
}
