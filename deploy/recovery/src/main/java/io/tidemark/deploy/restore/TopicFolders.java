package io.tidemark.deploy.restore;

import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.tier.ObjectNames;
import io.tidemark.replication.tier.RemoteLocation;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** Finds the folders of a cluster's topics. One that was undeleted under another name still uses its first folder. */
public final class TopicFolders {
    private final ObjectStore store;
    private final Map<Uuid, String> originalNames = new HashMap<>();

    public TopicFolders(ObjectStore store, List<CatalogTopic> described) {
        this.store = store;
        described.forEach(each -> originalNames.put(each.topicId(), each.originalName()));
    }

    public RemoteLocation locate(TopicIdPartition partition) throws IOException {
        String name = originalNames.get(partition.topicId());
        if (name == null) {
            name = search(partition.topic(), partition.topicId());
            originalNames.put(partition.topicId(), name);
        }
        return new RemoteLocation(partition, name);
    }

    /** A description may be lost with the objects that need the repair; then only the listing has the name. */
    private String search(String name, Uuid id) throws IOException {
        if (store.exists(ObjectNames.folderOf(name, id) + "0/" + ObjectNames.OWNER))
            return name;
        Pattern inFolder = Pattern.compile(ObjectNames.folderOf("([^/]+)", id));
        Set<String> found = new HashSet<>();
        store.list(ObjectNames.TOPICS, each -> {
            Matcher parts = inFolder.matcher(each.name());
            if (parts.lookingAt())
                found.add(parts.group(1));
        });
        return found.size() == 1 ? found.iterator().next() : name;
    }
}
