package io.tidemark.broker.catalog;

import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore.StoredObject;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's descriptions of topics, each downloaded again only when the listing shows a change. Used by one thread at a
 * time; blocks.
 */
final class TopicDescriptions {
    private static final Logger LOG = LoggerFactory.getLogger(TopicDescriptions.class);

    private final Catalog catalog;
    private final Map<String, StoredObject> listed = new HashMap<>();
    private final Map<StoredObject, CatalogTopic> known = new HashMap<>();
    private boolean isCurrent;

    TopicDescriptions(Catalog catalog) {
        this.catalog = catalog;
    }

    /** Makes the next use list the store again. */
    void expire() {
        isCurrent = false;
    }

    /** Lists the descriptions, unless that was done since the last {@link #expire}. */
    void refresh() throws IOException {
        if (isCurrent)
            return;
        listed.clear();
        catalog.list(Catalog.TOPICS).forEach(each -> listed.put(each.name(), each));
        known.keySet().removeIf(each -> !each.equals(listed.get(each.name())));
        isCurrent = true;
    }

    boolean isListed(Uuid topicId) throws IOException {
        refresh();
        return listed.containsKey(Catalog.nameOf(topicId));
    }

    /** Reads a description, by its name if the listing lacks it; returns nothing if it is missing or damaged. */
    Optional<CatalogTopic> read(Uuid topicId) throws IOException {
        refresh();
        String name = Catalog.nameOf(topicId);
        StoredObject object = listed.get(name);
        try {
            if (object == null)
                return catalog.read(name, CatalogTopic.class);
            if (!known.containsKey(object))
                catalog.read(name, CatalogTopic.class).ifPresent(read -> known.put(object, read));
            return Optional.ofNullable(known.get(object));
        } catch (DamagedObjectException e) {
            LOG.warn("Failed to read the description of a topic, which its owner writes again: {}",
                    e.getMessage());
            return Optional.empty();
        }
    }
}
