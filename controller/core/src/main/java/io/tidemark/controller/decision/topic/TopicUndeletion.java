package io.tidemark.controller.decision.topic;

import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KeptTopic;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.MovedTopicChanged;
import io.tidemark.common.metadata.record.TopicUndeleted;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.PolicyVerdicts;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.ReplicaRoom;
import io.tidemark.controller.decision.partition.KeptPartitions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.server.policy.CreateTopicPolicy.RequestMetadata;

/** The undelete of one topic under a name, which may be the one that it had. */
record TopicUndeletion(ClusterImage image, KeptTopic kept, String name, DecisionContext context) {
    /** Returns why the topic cannot return now, as a sentence; empty if it can. */
    Optional<String> problem() {
        if (image.topics().topic(name) != null)
            return Optional.of("Another topic has the name " + name
                    + " now: delete that one first, or choose another name.");
        // A sweep over the partitions may have passed this topic's id already.
        if (!Collections.disjoint(kept.brokers(), context.leaving()))
            return Optional
                    .of("A broker with replicas of the topic is being fenced or registered: try again.");
        if (!rejoinsMirror() && kept.event().getMirrored().getBoundsList().stream()
                .anyMatch(MirrorBounds::hasTruncationOffset))
            return Optional.of(
                    "The topic was being truncated, and can only return as its mirror's copy, under its own name.");
        return new TopicCreation(image, context).refuseName(name)
                .or(() -> new ReplicaRoom(image, context).refuseByMemory(replicas())).map(Refusal::why)
                .or(() -> name.equals(kept.name()) ? Optional.empty() : problemOfNewName());
    }

    private List<BrokerIds> replicas() {
        List<BrokerIds> replicas = new ArrayList<>();
        kept.topic().partitions().forEach(each -> replicas.add(each.replicas()));
        return replicas;
    }

    private Optional<String> problemOfNewName() {
        if (InternalTopics.isInternal(name) || name.equals(RegistryTopic.NAME))
            return Optional.of(
                    "The name " + name + " is reserved for the cluster's own records: choose another one.");
        Map<String, String> own = kept.config().values();
        return context.policies().refuse(() -> new PolicyVerdicts.OfTopic(new RequestMetadata(name,
                kept.topic().partitions().size(), (short) replicas().getFirst().size(), null, own)))
                .map(Refusal::why);
    }

    List<MetadataRecord> records() {
        MetadataRecord undeleted = MetadataRecord.newBuilder().setTopicUndeleted(TopicUndeleted.newBuilder()
                .setTopicId(UuidValues.of(kept.id())).setName(name).setAtMs(context.nowMs())).build();
        List<MetadataRecord> records = new ArrayList<>(List.of(undeleted));
        records.addAll(KeptPartitions.elect(image.replay(undeleted), kept, context));
        if (kept.event().hasMirrored())
            addMirrorState(records);
        return records;
    }

    /** Counts the partitions that get no leader, by these records or in the next moment. */
    int leaderlessAfter(List<MetadataRecord> records) {
        ClusterImage after = image.replay(records, image.endOffset()).after();
        int leaderless = 0;
        for (PartitionImage each : Objects.requireNonNull(after.topics().topic(name)).partitions()) {
            if (!each.hasLeader() && !KeptPartitions.isAboutToElect(after, each, context))
                leaderless++;
        }
        return leaderless;
    }

    /** A copy that its mirror cannot continue returns as a promoted topic. */
    private void addMirrorState(List<MetadataRecord> records) {
        MirroredTopicChanged was = kept.event().getMirrored();
        records.add(MetadataRecord.newBuilder().setMirroredTopicChanged(
                rejoinsMirror() ? was : was.toBuilder().clearMirror().setPromoted(true).build()).build());
        if (rejoinsMirror())
            records.add(MetadataRecord.newBuilder()
                    .setMovedTopicChanged(
                            MovedTopicChanged.newBuilder().setMirror(was.getMirror()).setTopic(name))
                    .build());
    }

    private boolean rejoinsMirror() {
        MirrorChanged mirror = image.mirrors().mirror(kept.event().getMirrored().getMirror());
        return mirror != null && !mirror.getEnded() && name.equals(kept.name());
    }
}
