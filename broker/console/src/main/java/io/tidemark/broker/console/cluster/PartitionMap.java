package io.tidemark.broker.console.cluster;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.status.TroubledPartition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicIdException;

/** The replicas of some topics by broker. Its live part names them by id, so that rows stay, and no poll lists all topics. */
public record PartitionMap(OwnView own, Paged<TopicDescription> topics, HiddenTopics hidden) implements View {
    public static final int MAX_PARTITIONS = 64;

    static PartitionMap read(Visit visit) throws CommandException {
        OwnView own = OwnView.read(visit);
        boolean isPoll = !visit.all("ids").isEmpty();
        Paged<Uuid> ids = Paged.of(visit, isPoll ? parse(visit.text("ids")) : troubledFirst(visit, own));
        var described = visit.cluster().admin().describeTopics(TopicCollection.ofTopicIds(ids.rows()))
                .topicIdValues();
        List<TopicDescription> topics = new ArrayList<>();
        for (Uuid id : ids.rows())
            visit.cluster()
                    .awaitUnless(UnknownTopicIdException.class, Objects.requireNonNull(described.get(id)))
                    .ifPresent(topics::add);
        return new PartitionMap(own, ids.with(topics),
                isPoll ? HiddenTopics.NONE
                        : HiddenTopics.in(List.of(visit.ownStatus(HiddenTopics.request(true)))));
    }

    private static List<Uuid> troubledFirst(Visit visit, OwnView own) throws CommandException {
        Set<String> troubled = own.trouble().getTroubledPartitionsList().stream()
                .map(TroubledPartition::getTopic).collect(Collectors.toSet());
        String wanted = visit.text("q").strip().toLowerCase(Locale.ROOT);
        return visit.cluster()
                .await(visit.cluster().admin().listTopics(new ListTopicsOptions().listInternal(true))
                        .listings())
                .stream()
                .filter(each -> each.name().toLowerCase(Locale.ROOT).contains(wanted))
                .sorted(Comparator.comparing((TopicListing each) -> !troubled.contains(each.name()))
                        .thenComparing(TopicListing::isInternal).thenComparing(TopicListing::name))
                .map(TopicListing::topicId).toList();
    }

    private static List<Uuid> parse(String ids) throws CommandException {
        try {
            return Stream.of(ids.split("\\.")).filter(each -> !each.isEmpty()).map(Uuid::fromString).toList();
        } catch (IllegalArgumentException e) {
            throw new CommandException("The ids of the topics are malformed", e);
        }
    }

    public Href source() {
        return Href.to("partitions").with("ids", topics.rows().stream().map(each -> each.topicId().toString())
                .collect(Collectors.joining(".")));
    }

    /** Returns the partitions to show, in order. Of too many, those out of sync are chosen. */
    public List<TopicPartitionInfo> shown(TopicDescription topic) {
        return topic.partitions().stream()
                .sorted(Comparator.comparing(each -> each.isr().size() == each.replicas().size()))
                .limit(MAX_PARTITIONS)
                .sorted(Comparator.comparingInt(TopicPartitionInfo::partition)).toList();
    }

    /** Without controllers, the metadata still has brokers in the ISR that this node knows to be gone. */
    public boolean isInSync(TopicPartitionInfo partition, int broker) {
        return own.isAvailable(broker) && BrokerIdList.of(partition.isr()).contains(broker);
    }
}
