package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletionForecast;
import io.tidemark.common.admin.cluster.StoredRecords;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredTopic;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Difference.RiskKind;
import io.tidemark.common.admin.reconcile.Step.Outcome;
import io.tidemark.common.admin.schedules.StrandedSchedules;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.system.SystemClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicIdException;

/** Plans the deletion of the topics that are in the scope and not declared. */
final class TopicPruner {
    /** The state of an application of Kafka Streams or ksqlDB, which creates these topics itself. */
    private static final Pattern OF_STREAMS = Pattern
            .compile(".*-(changelog|repartition|(?i:subscription-(registration|response)).*-topic)");

    private final Planning planning;
    private final ClusterClient cluster;
    private final StatePlan plan;

    TopicPruner(Planning planning) {
        this.planning = planning;
        cluster = planning.cluster();
        plan = planning.plan();
    }

    void plan() throws CommandException {
        if (!planning.state().scope().hasAny(NameKind.TOPICS))
            return;
        LiveTopic.doubtAboutList(cluster).ifPresent(
                doubt -> plan.warn(
                        List.of(doubt + " Hidden topics in the scope are neither listed nor removed.")));
        Set<String> declared = planning.state().topics().stream().map(DeclaredTopic::name)
                .collect(Collectors.toSet());
        List<String> doomed = new ArrayList<>();
        for (String topic : new TreeSet<>(cluster.topicNames(false))) {
            if (!planning.isInScope(NameKind.TOPICS, topic) || declared.contains(topic)
                    || LiveTopic.isOfCluster(topic))
                continue;
            if (OF_STREAMS.matcher(topic).matches())
                plan.keep(name(topic), "it is named as an internal topic of Kafka Streams");
            else if (planning.prunes(name(topic), "", true))
                doomed.add(topic);
        }
        if (!doomed.isEmpty())
            planDeletions(deletable(doomed));
    }

    private static ResourceName name(String topic) {
        return new ResourceName(Section.TOPICS, topic);
    }

    private List<TopicDescription> deletable(List<String> names) throws CommandException {
        Set<String> copies = mirrorCopies();
        List<TopicDescription> deletable = new ArrayList<>();
        for (LiveTopic topic : LiveTopic
                .read(cluster, names, (name, failure) -> plan.refuse(name(name), failure.getMessage()))
                .values()) {
            if (copies.contains(topic.name()))
                plan.keep(name(topic.name()), "it is the copy of a mirror");
            else if (TopicKeys.DELETION_PROTECTION_ENABLE.valueIn(topic.config()::get).orElse(false))
                plan.keep(name(topic.name()), "it has " + TopicKeys.DELETION_PROTECTION_ENABLE);
            else
                deletable.add(topic.description());
        }
        return deletable;
    }

    private Set<String> mirrorCopies() throws CommandException {
        if (!planning.isTidemark())
            return Set.of();
        try {
            return MirrorClient.of(cluster).list("").stream().flatMap(each -> each.readOnlyNames().stream())
                    .collect(Collectors.toSet());
        } catch (CommandException e) {
            throw new CommandException(
                    "No topic is pruned without knowing which are the copies of mirrors: " + e.getMessage(),
                    e);
        }
    }

    private void planDeletions(List<TopicDescription> topics) throws CommandException {
        if (topics.isEmpty())
            return;
        DeletionForecast forecast = DeletionForecast.of(cluster, topics);
        StoredRecords records = StoredRecords.read(cluster, topics);
        Step<Uuid> deletions = plan.step(Stage.DELETE_TOPICS, this::delete);
        for (TopicDescription topic : topics)
            deletions.add(name(topic.name()).to(Action.REMOVE, List.of()).risking(RiskKind.DATA,
                    "it is deleted " + forecast.only(List.of(topic)).manner() + ", with "
                            + records.in(List.of(topic))),
                    topic.topicId());
        List<String> names = topics.stream().map(TopicDescription::name).toList();
        plan.warn(StrandedSchedules.of(cluster, names, SystemClock.INSTANCE).warnings(names));
        plan.warn(forecast.earlyPurges());
        plan.warn(forecast.displaced());
    }

    /** Deletes by id, so that a topic that has taken the name since the plan was made stays. */
    private Outcome<Uuid> delete(List<Uuid> ids) {
        Map<Uuid, KafkaFuture<Void>> results = cluster.admin().deleteTopics(TopicCollection.ofTopicIds(ids))
                .topicIdValues();
        return each -> cluster.awaitDoneOr(UnknownTopicIdException.class, requireNonNull(results.get(each)));
    }
}
