package io.tidemark.broker.backup.point;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.text.ClientPattern;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/** Selects the topics whose records a point has. */
final class TopicScope {
    private TopicScope() {}

    static List<TopicImage> saved(ClusterImage image, String excludedTopics) {
        ClientPattern excluded = ClientPattern.compile(excludedTopics);
        return image.topics().all().stream().filter(each -> !Topic.isInternal(each.name())
                && !image.mirrors().isBeingRestored(each.id()) && !excluded.matches(each.name())).toList();
    }

    static Set<Uuid> savedIds(ClusterImage image, String excludedTopics) {
        return saved(image, excludedTopics).stream().map(TopicImage::id).collect(Collectors.toSet());
    }

    /** Returns the saved topics and the coordinators': the leaders of all their partitions take part in a cut. */
    static List<TopicImage> inCut(ClusterImage image, List<TopicImage> saved) {
        return Stream.concat(saved.stream(),
                Stream.of(Topic.GROUP_METADATA_TOPIC_NAME, Topic.TRANSACTION_STATE_TOPIC_NAME)
                        .flatMap(name -> Stream.ofNullable(image.topics().topic(name))))
                .toList();
    }
}
