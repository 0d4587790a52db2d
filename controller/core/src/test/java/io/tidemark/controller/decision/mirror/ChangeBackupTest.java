package io.tidemark.controller.decision.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.common.access.Acls;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.ImageWriter;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.LostObjects;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.LostObject;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.LostObjectUpdate;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.PointAttempt;
import io.tidemark.common.mirror.RestoreTarget;
import io.tidemark.common.mirror.RestoreTargets;
import io.tidemark.common.mirror.RestoredSettings;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ClusterImages;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.junit.jupiter.api.Test;

class ChangeBackupTest {
    private final DecisionContext context = ClusterImages.context();
    private final RestoreTarget.Builder target = RestoreTarget.newBuilder().setName("orders")
            .setPartitionCount(1).setReplicationFactor(1)
            .setState(MirroredTopicChanged.newBuilder().setRestorePoint("h-1").setEra(2));
    private ClusterImage image = ClusterImages.withTopic(ClusterImages.ofBrokers(3), "local", 0)
            .replay(Events.featureLevel("metadata.version", KnownFeatures.WITH_BACKUPS));

    @Test
    void onlyARecentAttemptOnTheNewestPointCompletes() {
        for (int i = 0; i <= ChangeBackup.MAX_ATTEMPTS; i++)
            assertThat(begin(i)).isEmpty();

        assertThat(decide(BackupChange.newBuilder().setComplete(attempt(0)))).contains("meanwhile");
        assertThat(decide(BackupChange.newBuilder().setComplete(attempt(1).setTimeMs(5)))).isEmpty();
        assertThat(decide(BackupChange.newBuilder().setComplete(attempt(2)))).contains("meanwhile");
        assertThat(begin(99)).contains("meanwhile");
        assertThat(new ImageWriter(image)).toIterable()
                .anyMatch(each -> each.getBackupChanged().getNewest().getTimeMs() == 5);
    }

    @Test
    void lostObjectsAreBoundedAndOutlastPointsButNotTheirHistory() {
        completeNext(attempt(1));
        noteLost(LostObject.newBuilder().setName("data/h/replaced").setReplacedIn(1));
        noteLost(LostObject.newBuilder().setName("data/other/1"));
        assertThat(image.backup().getLostObjectsCount()).isOne();

        for (int i = 0; i < 2 * LostObjects.MAX_OBJECTS; i++)
            noteLost(LostObject.newBuilder().setName("data/h/" + i));
        completeNext(attempt(2).setNumber(2));
        assertThat(image.backup().getLostObjectsList()).hasSize(LostObjects.MAX_OBJECTS)
                .noneMatch(LostObjects::isReplaced);

        completeNext(attempt(3).setHistory("other"));
        assertThat(image.backup().getLostObjectsList()).isEmpty();
    }

    private void noteLost(LostObject.Builder object) {
        assertThat(decide(
                BackupChange.newBuilder().setLostObjects(LostObjectUpdate.newBuilder().addNoted(object))))
                .isEmpty();
    }

    private void completeNext(PointIdentity.Builder point) {
        decide(BackupChange.newBuilder()
                .setBegin(PointAttempt.newBuilder().setNewest(image.backup().getNewest()).setAttempt(point)));
        assertThat(decide(BackupChange.newBuilder().setComplete(point))).isEmpty();
    }

    @Test
    void anOlderLevelGetsNoNewRecords() {
        image = ClusterImages.ofBrokers(1).replay(Events.featureLevel("metadata.version", 3));

        assertThat(List.of(begin(1), create())).allMatch(each -> each.contains("level 4"));
    }

    @Test
    void aTopicIsReadOnlyUntilItWasCompleteUnderItsPresentLeaders() {
        assertThat(List.of(create(), create())).containsOnly("");
        assertThat(image.producerIds().nextProducerId()).isEqualTo(Era.firstProducerId(2));

        assertThat(finish(Era.firstEpoch(2) - 1)).contains("new leader");
        assertThat(image.mirrors().isBeingRestored(topic().id())).isTrue();
        assertThat(List.of(finish(Era.firstEpoch(2)), finish(Era.firstEpoch(2)))).containsOnly("");
        assertThat(image.mirrors().isReadOnly(topic().id())).isFalse();
    }

    @Test
    void eachRestoreSkipsOtherSchemaIdsAndARepetitionNone() {
        target.setName("_schemas");
        create();
        ClusterImage begun = image;
        int first = finishSchemas();
        assertThat(first).isGreaterThanOrEqualTo(1_000_000).isEqualTo(finishSchemas());

        image = begun;
        assertThat(finishSchemas()).isGreaterThanOrEqualTo(1_000_000).isNotEqualTo(first);
    }

    private int finishSchemas() {
        assertThat(finish(Era.firstEpoch(2))).isEmpty();
        return Integer.parseInt(Objects
                .requireNonNull(image.configs().of(ConfigResource.CLUSTER_DEFAULT).value("schema.id.floor")));
    }

    @Test
    void aRestoreTouchesNoTopicThatItHasNotCreated() {
        create();
        target.getStateBuilder().setRestorePoint("h-2");
        assertThat(create()).contains("exists already");

        target.setName("local");
        assertThat(create()).contains("exists already");
    }

    @Test
    void aRepetitionChangesTheConfigsOfATopicUntilItIsFinished() {
        create();
        target.putConfigs("retention.ms", "soon");
        assertThat(create()).contains("Failed to restore the topic orders");
        target.putConfigs("retention.ms", "-1");
        assertThat(create()).isEmpty();

        finish(Era.firstEpoch(2));
        target.putConfigs("retention.ms", "5");
        create();

        assertThat(image.configs().of(ConfigResource.topic("orders")).value("retention.ms")).isEqualTo("-1");
    }

    @Test
    void aRestoreOfOtherTopicsUpToTheSameTimeDoesNotContinueATopic() {
        target.getStateBuilder().setRestoredUntilMs(5).setRestoredTopicsDigest(1);
        create();
        target.getStateBuilder().setRestoredTopicsDigest(2);

        assertThat(create()).contains("exists already");
    }

    @Test
    void aRestoreUpToAnotherTimeDoesNotContinueATopicAndGapsAreRemembered() {
        create();
        target.getStateBuilder().setRestoredUntilMs(5);
        assertThat(create()).contains("exists already");

        target.getStateBuilder().clearRestoredUntilMs().setRestoredWithGaps(true);
        finish(Era.firstEpoch(2));
        assertThat(image.mirrors().byTopicId().values()).singleElement()
                .matches(each -> each.getPromoted() && each.getRestoredWithGaps());
    }

    @Test
    void aTopicThatIsTooLargeForOneBatchGrowsInItsEra() {
        target.setPartitionCount(BoundedBatch.MAX_NEW_PARTITIONS + 1);

        assertThat(List.of(create(), create())).containsOnly("");
        assertThat(topic().partitions().get(BoundedBatch.MAX_NEW_PARTITIONS).leaderEpoch())
                .isEqualTo(Era.firstEpoch(2));
    }

    @Test
    void aMirrorReturnsPausedAndWithItsReadOnlyTopics() {
        restore(Events.record().setMirrorChanged(Events.mirror("m")));
        target.getMirroredBuilder().setMirror("m");
        create();
        finish(Era.firstEpoch(2));

        assertThat(image.mirrors().all()).singleElement().matches(MirrorChanged::getPaused);
        assertThat(image.mirrors().topicsOf("m")).singleElement().matches(each -> !each.getPromoted());
        assertThat(image.mirrors().beingRestored()).isEmpty();
    }

    @Test
    void settingsOverwriteNothingAndAnInvalidOneIsReported() {
        ByteString key = ByteString.copyFrom(new byte[32]);
        for (int iterations : List.of(5_000, 6_000))
            restore(Events.record()
                    .setScramCredentialChanged(ScramCredentialChanged.newBuilder().setUser("ann")
                            .setMechanism(ScramMechanism.SCRAM_SHA_256).setSalt(key).setStoredKey(key)
                            .setServerKey(key).setIterations(iterations)));
        assertThat(restore(
                Events.record().setScramCredentialChanged(ScramCredentialChanged.newBuilder().setUser("bob")
                        .setMechanism(ScramMechanism.SCRAM_SHA_256))))
                .contains("invalid setting");
        assertThat(image.access().scram().values()).map(ScramCredentialChanged::getIterations)
                .containsExactly(5_000);

        assertThat(restoreRetention("soon")).contains("Failed to set log.retention.ms");
        assertThat(List.of(restoreRetention("7"), restoreRetention("8"))).containsOnly("");
        assertThat(image.configs().of(ConfigResource.CLUSTER_DEFAULT).value("log.retention.ms"))
                .isEqualTo("7");
        assertThat(restore(Events.featureLevel("metadata.version", 1).toBuilder())).contains("lacks");
    }

    @Test
    void aRepeatedKeyInAPointDoesNotHaltTheController() {
        ConfigEntry.Builder entry = ConfigEntry.newBuilder().setKey("log.retention.ms").setValue("7");

        assertThat(restore(Events.record().setConfigChanged(ConfigChanged.newBuilder()
                .setType(ConfigResourceType.CLUSTER_DEFAULT).addEntries(entry).addEntries(entry)))).isEmpty();
    }

    private String restoreRetention(String value) {
        return restore(Events.record()
                .setConfigChanged(ConfigChanged.newBuilder().setType(ConfigResourceType.CLUSTER_DEFAULT)
                        .addEntries(ConfigEntry.newBuilder().setKey("log.retention.ms").setValue(value))));
    }

    private static PointIdentity.Builder attempt(int id) {
        return PointIdentity.newBuilder().setHistory("h").setNumber(1).setAttempt(id);
    }

    private String begin(int id) {
        return decide(BackupChange.newBuilder().setBegin(PointAttempt.newBuilder().setAttempt(attempt(id))));
    }

    private String restore(MetadataRecord.Builder setting) {
        return decide(BackupChange.newBuilder()
                .setRestoreSettings(RestoredSettings.newBuilder().addRecords(setting)));
    }

    private String create() {
        return decide(
                BackupChange.newBuilder().setCreateTopics(RestoreTargets.newBuilder().addTopics(target)));
    }

    private String finish(int leaderEpoch) {
        return decide(BackupChange.newBuilder().setFinishTopics(RestoreTargets.newBuilder()
                .addTopics(target.clone().setTopicId(UuidValues.of(topic().id()))
                        .addLeaderEpochs(leaderEpoch))));
    }

    private TopicImage topic() {
        return Objects.requireNonNull(image.topics().topic(target.getName()));
    }

    /** Returns the refusal or the findings. */
    private String decide(BackupChange.Builder change) {
        var result = ChangeMirror.decide(image, "", MirrorChange.newBuilder().setBackup(change).build(),
                context);
        image = image.replay(result.records(), image.endOffset() + 1).after();
        return result.response().getErrorMessage() + result.response().getFindingsList().stream()
                .map(MirrorFinding::getMessage).collect(Collectors.joining());
    }

    @Test
    void aclsAreRestoredIntoAnOpenClusterButNotIfOnlySomeBrokersHaveAnAuthorizer() {
        MetadataRecord.Builder acl = Acls.added(Acls.allow("User:ann", AclOperation.READ, "orders").build())
                .toBuilder();
        ClusterImage open = image.replay(Events.registeredWith(8, 800));
        image = open.replay(
                Events.registeredWith(9, 900, "authorizer.class.name=" + SecurityKeys.STANDARD_AUTHORIZER));
        assertThat(restore(acl)).contains("ignore the ACLs: 8.");

        image = open;
        assertThat(restore(acl)).isEmpty();
        assertThat(image.access().acls()).hasSize(1);
    }
}
