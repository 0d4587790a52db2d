package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicDescription;
import io.tidemark.common.status.DeletedTopicsPart;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.status.DeletionOutlook;
import io.tidemark.common.status.DisplacedTopic;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.status.TopicOutlook;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DeletionForecastTest {
    private static final Uuid ID = new Uuid(1, 1);

    private static TopicOutlook.Builder topic() {
        return TopicOutlook.newBuilder().setTopic("orders").setTopicId(UuidValues.of(ID));
    }

    private static NodeStatusResult answer(DeletionOutlook.@Nullable Builder outlook) {
        DeletedTopicsResponse.Builder response = DeletedTopicsResponse.newBuilder()
                .setRetentionMs(86_400_000);
        return new NodeStatusResult.Answered(StatusParts.EMPTY.with(DeletedTopicsPart.newBuilder()
                .setDeletedTopics(outlook == null ? response : response.setOutlook(outlook)).build()), 0, 0);
    }

    private static DeletionOutlook.Builder outlook(TopicOutlook.Builder topic) {
        return DeletionOutlook.newBuilder().addTopics(topic);
    }

    private static DeletionForecast forecast(NodeStatusResult... results) {
        Map<Node, NodeStatusResult> byBroker = new LinkedHashMap<>();
        for (NodeStatusResult each : results)
            byBroker.put(new Node(byBroker.size() + 1, "host", 1), each);
        return new DeletionForecast(Map.of(ID, "orders"), byBroker);
    }

    @Test
    void aDayIsPromisedOnlyIfAllBrokersAgree() {
        NodeStatusResult keeps = answer(outlook(topic()));
        assertThat(forecast(keeps, keeps).manner()).isEqualTo("and kept for up to 24 h");
        assertThat(forecast(keeps, keeps).earlyPurges()).isEmpty();

        DeletionForecast full = forecast(keeps, answer(outlook(topic().setNotKeptBecause("a disk is full"))));
        assertThat(full.manner()).isEqualTo("permanently");
        assertThat(full.earlyPurges()).containsExactly("'orders' cannot be undeleted, since a disk is full.");
    }

    @Test
    void anOlderOrSilentBrokerMakesTheOutcomeUncertain() {
        for (NodeStatusResult each : List.of(answer(null),
                new NodeStatusResult.NotAnswered(NodeStatusResult.Reason.TIMED_OUT, ""))) {
            DeletionForecast forecast = forecast(answer(outlook(topic())), each);
            assertThat(forecast.manner()).isEqualTo("perhaps permanently");
            assertThat(forecast.earlyPurges()).singleElement().asString().contains("a disk of broker 2");
            assertThat(forecast(each).remainingCopies()).singleElement().asString().contains("not reported");
        }
    }

    @Test
    void kafkaKeepsNothing() {
        DeletionForecast forecast = forecast(new NodeStatusResult.NotSupported());
        assertThat(forecast.manner()).isEqualTo("permanently");
        assertThat(forecast.remainingCopies()).isEmpty();
    }

    @Test
    void displacedTopicsThatTheUserMayNotSeeAreOnlyCounted() {
        assertThat(forecast(answer(outlook(topic()).setDisplacedTotal(3)
                .addDisplaced(DisplacedTopic.newBuilder().setTopic("old")))).displaced())
                .containsExactly(
                        "To make room, the cluster permanently purges 3 older deleted topics: 'old' and 2 more.");
    }

    @Test
    void onlyTheStoresThatTheClusterUsesAreNamed() {
        assertThat(copies(outlook(topic()))).isEmpty();
        assertThat(copies(outlook(topic().setTieredInBucket(true)))).contains("remote storage has versioning")
                .doesNotContain("backup");
        DeletionOutlook.Builder saved = outlook(topic().setInBackup(true)).setBackupRetentionMs(604_800_000);
        assertThat(copies(saved)).contains("still holds", "7 days", "--full").doesNotContain("versioning");
        assertThat(copies(saved.setBackupRetentionMs(-1).setBackupInBucket(true))).contains("never expire",
                "backup has versioning");
    }

    private static String copies(DeletionOutlook.Builder outlook) {
        return String.join(" ", forecast(answer(outlook)).remainingCopies());
    }

    @Test
    void aSizeThatLacksABrokerIsALowerBound() {
        DeletedTopicDescription topic = DeletedTopicDescription.newBuilder().addBrokers(1).addBrokers(2)
                .build();
        assertThat(Stream.of(Map.<Integer, Long>of(), Map.of(1, 5L), Map.of(1, 5L, 2, 6L))
                .map(sizes -> DeletedTopicSummary.of(topic, 1, sizes).size(Wording::bytes)))
                .containsExactly("unknown", "at least 5 B", "11 B");
    }
}
