package io.tidemark.broker.audit;

import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicDelta;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics with {@code audit.operations}. Immutable.
 *
 * @param read by their ids and by their names, since requests have either
 * @param written likewise
 */
record AuditedTopics(Map<Object, AuditResource> read, Map<Object, AuditResource> written) {
    static final AuditedTopics NONE = new AuditedTopics(Map.of(), Map.of());

    /** Returns the topics after a change of the metadata; this object if the change is about none of them. */
    AuditedTopics after(ClusterDelta delta) {
        Set<String> names = Stream
                .concat(delta.configs().stream().filter(each -> each.type() == ConfigResourceType.TOPIC)
                        .map(ConfigResource::name),
                        delta.topics().values().stream().filter(TopicDelta::isCreated).map(TopicDelta::name))
                .filter(each -> !operations(delta.before(), each).isEmpty()
                        || !operations(delta.after(), each).isEmpty())
                .collect(Collectors.toSet());
        return names.isEmpty() ? this
                : new AuditedTopics(update(read, "read", names, delta.after()),
                        update(written, "write", names, delta.after()));
    }

    private static Map<Object, AuditResource> update(Map<Object, AuditResource> topics, String operation,
            Set<String> changed, ClusterImage image) {
        Map<Object, AuditResource> updated = new HashMap<>(topics);
        updated.values().removeIf(each -> changed.contains(each.name()));
        for (String name : changed) {
            TopicImage topic = image.topics().topic(name);
            if (topic != null && operations(image, name).contains(operation)) {
                updated.put(name, AuditResource.topic(name));
                updated.put(topic.id(), AuditResource.topic(name));
            }
        }
        return updated;
    }

    private static List<String> operations(ClusterImage image, String topic) {
        return TopicKeys.AUDIT_OPERATIONS.valueIn(image.configs().of(ConfigResource.topic(topic))::value)
                .orElse(List.of());
    }
}
