package io.tidemark.testing.system.migration;

import io.tidemark.testing.system.migration.TopicContents.Row;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Lists what a cluster serves from its stored data, as sorted lines that depend on neither the release nor the time. */
final class ClusterContents {
    private final ShopCluster cluster;
    private final Admin admin;
    private final SortedSet<String> lines = new TreeSet<>();

    private ClusterContents(ShopCluster cluster, Admin admin) {
        this.cluster = cluster;
        this.admin = admin;
    }

    /** Lists the metadata, the workload's records, and the state of the coordinators. */
    static List<String> of(ShopCluster cluster) throws Exception {
        try (Admin admin = Admin.create(cluster.admin())) {
            ClusterContents contents = new ClusterContents(cluster, admin);
            contents.addMetadata();
            contents.addRecords();
            contents.addCoordinators();
            return List.copyOf(contents.lines);
        }
    }

    static List<String> ofMetadata(ShopCluster cluster) throws Exception {
        try (Admin admin = Admin.create(cluster.admin())) {
            ClusterContents contents = new ClusterContents(cluster, admin);
            contents.addMetadata();
            return List.copyOf(contents.lines);
        }
    }

    private void add(Object... words) {
        lines.add(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
    }

    private void addMetadata() throws Exception {
        add("cluster", admin.describeCluster().clusterId().get());
        admin.describeFeatures().featureMetadata().get().finalizedFeatures()
                .forEach((name, level) -> add("feature", name, level.maxVersionLevel()));
        Set<String> topics = admin.listTopics().names().get();
        admin.describeTopics(topics).allTopicNames().get()
                .forEach((name, topic) -> add("topic", name, topic.topicId(), topic.partitions().size()));
        admin.describeConfigs(
                topics.stream().map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name)).toList())
                .all().get().forEach((topic, config) -> config.entries().stream()
                        .filter(each -> each.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                        .forEach(each -> add("config", topic.name(), each.name(), each.value())));
        if (cluster.isFull())
            addAccess();
    }

    private void addAccess() throws Exception {
        admin.describeUserScramCredentials().users().get().forEach(name -> add("user", name));
        admin.describeAcls(AclBindingFilter.ANY).values().get()
                .forEach(acl -> add("acl", acl.entry().principal(), acl.entry().host(),
                        acl.entry().permissionType(),
                        acl.entry().operation(), acl.pattern().resourceType(), acl.pattern().patternType(),
                        acl.pattern().name()));
        admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get()
                .forEach((entity, quotas) -> add("quota", entity.entries(), quotas));
        admin.describeDelegationToken().delegationTokens().get()
                .forEach(token -> add("token", token.tokenInfo().tokenId(),
                        token.tokenInfo().expiryTimestamp()));
    }

    private void addRecords() {
        for (String topic : List.of(MigrationWorkload.LINES, MigrationWorkload.PAYMENTS))
            for (Row row : TopicContents.read(cluster.user("shop"), topic, _ -> true))
                add("record", topic, row.partition(), row.offset(), row.timestamp(), row.key(), row.value());
        TopicContents.lastValues(TopicContents.read(cluster.user("shop"), MigrationWorkload.STOCK, _ -> true))
                .forEach((key, value) -> add("compacted", key, value));
    }

    private void addCoordinators() throws Exception {
        for (GroupListing group : admin.listGroups().all().get()) {
            String id = group.groupId();
            GroupType type = group.type().orElse(GroupType.CLASSIC);
            if (type == GroupType.SHARE)
                admin.listShareGroupOffsets(Map.of(id, new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo(id).get()
                        .forEach((partition, state) -> add("offset", type.name(), id, partition,
                                state.startOffset()));
            else
                admin.listConsumerGroupOffsets(id).partitionsToOffsetAndMetadata().get()
                        .forEach((partition, commit) -> add("offset", type.name(), id, partition,
                                commit.offset()));
        }
        admin.listTransactions().all().get()
                .forEach(each -> add("transactional", each.transactionalId(), each.producerId()));
    }
}
