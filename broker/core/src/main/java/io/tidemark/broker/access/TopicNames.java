package io.tidemark.broker.access;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Finds the names of topics, since ACLs are for names, and newer requests have ids instead. Safe on any thread.
 *
 * @param images the newest metadata
 */
public record TopicNames(Supplier<ClusterImage> images) {
    /**
     * Returns the name of a topic in a request. Null means that this broker does not know the id. Such a topic must be
     * refused: the handler may already have newer metadata, and find it.
     *
     * @param name as in the request; null or empty if it has an id instead
     */
    public @Nullable String of(@Nullable String name, Uuid id) {
        if (id.equals(Uuid.ZERO_UUID))
            return name == null || name.isEmpty() ? null : name;
        TopicImage topic = images.get().topics().topic(id);
        return topic == null ? null : topic.name();
    }
}
