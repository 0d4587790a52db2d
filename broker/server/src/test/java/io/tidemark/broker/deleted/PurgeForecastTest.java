package io.tidemark.broker.deleted;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.budget.StateKind;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletionOutlook;
import io.tidemark.common.status.DisplacedTopic;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.TopicOutlook;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.directory.LogDirectory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PurgeForecastTest {
    @TempDir
    Path root;

    private final List<BrokerContext> contexts = new ArrayList<>();
    private int level = KnownFeatures.WITH_DELETED_TOPICS;
    @SuppressWarnings("NullAway.Init") // Each test starts it with its own settings.
    private TestBroker broker;

    private void start(String... lines) throws Exception {
        broker = new TestBroker(root, context -> {
            contexts.add(context);
            return List.of();
        }, lines);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private DeletionOutlook forecast(Optional<StateKind> scarceBudget, Uuid... ids) {
        broker.images
                .set(broker.images.get().replay(Events.featureLevel(KnownFeatures.METADATA_VERSION, level)));
        return new PurgeForecast(contexts.getFirst(), broker.store, OsDisk.INSTANCE)
                .of(Stream.of(ids).map(UuidValues::of).toList(), scarceBudget);
    }

    private TopicOutlook of(Uuid id) {
        return forecast(Optional.empty(), id).getTopics(0);
    }

    @Test
    void eachReasonNotToKeepATopicIsNamed() throws Exception {
        start();
        Uuid id = broker.topic("t", 1);
        assertThat(of(id).getNotKeptBecause() + of(id).getAtRiskBecause()).isEmpty();
        assertThat(forecast(Optional.of(StateKind.OFFSETS), id).getTopics(0).getAtRiskBecause())
                .contains("memory budget");

        broker.setOnBrokers("deleted.topic.retention.ms", "0");
        assertThat(of(id).getNotKeptBecause()).isEqualTo("deleted.topic.retention.ms is 0");
        level--;
        assertThat(of(id).getNotKeptBecause()).contains("metadata.version");
    }

    @Test
    void aNearlyFullDiskPurgesOnlyATopicWithRecords() throws Exception {
        start();
        Uuid empty = broker.topic("empty", 1);
        Uuid filled = broker.topic("filled", 1);
        Files.write(Objects.requireNonNull(broker.store.log(new TopicPartition("filled", 0))).directory()
                .resolve("00000000000000000100.log"), new byte[100]);
        for (LogDirectory each : broker.store.directories()) {
            each.space().reserve(OsDisk.INSTANCE.usableBytes(each.path()));
            each.space().look(0);
        }

        assertThat(of(filled).getNotKeptBecause()).isEqualTo("a disk of broker 1 is nearly full");
        assertThat(of(empty).getNotKeptBecause()).isEmpty();
    }

    @Test
    void theCountLimitDisplacesOlderTopicsAndThenThoseOfTheSameRequest() throws Exception {
        start("deleted.topic.max.count=1");
        Uuid first = broker.topic("first", 1);
        Uuid second = broker.topic("second", 1);
        Uuid old = new Uuid(7, 7);
        broker.images
                .set(broker.images.get().replay(Events.topic(old, "old")).replay(Events.topicKept(old, 1)));

        DeletionOutlook outlook = forecast(Optional.empty(), first, second);

        assertThat(outlook.getDisplacedList()).extracting(DisplacedTopic::getTopic).containsExactly("old");
        assertThat(outlook.getTopicsList()).extracting(TopicOutlook::getNotKeptBecause)
                .containsExactlyInAnyOrder("", "deleted.topic.max.count is reached");
    }

    @Test
    void copiesAreReportedForExistingAndDeletedTopicsUpToALimit() throws Exception {
        start("backup.url=s3://bucket/a", "backup.exclude.topics=t1");
        Uuid[] ids = IntStream.rangeClosed(1, 3 * NodeStatusApi.MAX_OUTLOOK_TOPICS)
                .mapToObj(each -> new Uuid(7, each)).toArray(Uuid[]::new);
        ClusterImage image = broker.images.get();
        for (Uuid each : ids)
            image = image.replay(Events.topic(each, "t" + each.getLeastSignificantBits()));
        broker.images.set(image.replay(Events.topicKept(ids[0], 1)));

        DeletionOutlook outlook = forecast(Optional.empty(), ids);

        assertThat(outlook.getTopicsList()).hasSize(NodeStatusApi.MAX_OUTLOOK_TOPICS)
                .allMatch(TopicOutlook::getInBackup)
                .filteredOn(TopicOutlook::getExcludedFromBackup).extracting(TopicOutlook::getTopic)
                .containsExactly("t1");
        assertThat(outlook.getBackupInBucket()).isTrue();
        assertThat(outlook.getBackupRetentionMs()).isEqualTo(Duration.ofDays(7).toMillis());
    }
}
