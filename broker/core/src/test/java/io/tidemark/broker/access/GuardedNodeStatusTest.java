package io.tidemark.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.SimulatedClient;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.mirror.CopyProgress;
import io.tidemark.common.mirror.MirrorAlteration;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorCreation;
import io.tidemark.common.mirror.MirrorDescription;
import io.tidemark.common.mirror.MirrorFinding;
import io.tidemark.common.mirror.MirrorRequest;
import io.tidemark.common.mirror.MirrorTopicFilter;
import io.tidemark.common.mirror.MirroredTopicDescription;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.HostedLog;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.ScrubRequest;
import io.tidemark.common.status.ShareGroupStatus;
import io.tidemark.common.status.SharePartitionStatus;
import io.tidemark.common.status.TieredPartition;
import io.tidemark.common.status.TroubledPartition;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.sim.SimulatedClock;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class GuardedNodeStatusTest {
    private static final NodeStatusRequest OWN = NodeStatusRequest.getDefaultInstance();
    private static final NodeStatusRequest CLUSTER = NodeStatusRequest.newBuilder().setIncludeCluster(true)
            .build();
    private static final NodeStatusRequest SCRUB = NodeStatusRequest.newBuilder()
            .setScrub(ScrubRequest.newBuilder().setId(7)).build();
    private static final AccessRight DESCRIBE = AccessRight.onCluster(AclOperation.DESCRIBE);
    private static final AccessRight ON_OPEN = GrantedRights.onTopic(AclOperation.DESCRIBE, "open");
    private static final String SECRET = "pay_roll-eu";
    private static final ClusterImage IMAGE = ClusterImage.EMPTY.replay(Events.topic(new Uuid(1, 1), "open"))
            .replay(Events.topic(new Uuid(1, 2), SECRET))
            .replay(Events.record().setMirrorChanged(Events.mirror("m")).build())
            .replay(Events.mirrored(new Uuid(1, 2), "m", false));

    /** What the handler got. */
    private NodeStatusRequest handled = OWN;

    private final NodeStatusResponse.Builder complete = NodeStatusResponse.newBuilder().setReady(true)
            .setNodeId(3).setVersion("1.0").addVoterIds(1);
    private final List<String> audited = new ArrayList<>();
    private final SimulatedClock clock = new SimulatedClock();
    private final AuditLog audit = new AuditLog(clock, audited::add, audited::add);

    private NodeStatusResponse ask(NodeStatusRequest request, AccessRight... rights) {
        AtomicReference<ApiMessage> response = new AtomicReference<>();
        new GuardedNodeStatus((_, permitted, responder) -> {
            handled = permitted;
            responder.respond(new NodeStatusBody(complete.build()));
        }, _ -> TestAccess.of(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(),
                GrantedRights.of(rights)), () -> IMAGE,
                audit)
                .handle(SimulatedClient.connection(), request, new Responder<>() {
                    @Override
                    public void respond(ApiMessage message) {
                        response.set(message);
                    }

                    @Override
                    public void respondNothing() {
                        throw new AssertionError("there is no response");
                    }

                    @Override
                    public void closeConnection() {
                        throw new AssertionError("the connection is closed");
                    }
                });
        return ((NodeStatusBody) response.get()).response();
    }

    @Test
    void onlyABrokerThatCouldGrantItselfAnyRightMayActForAUser() {
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setDelegation(Delegation.newBuilder().setPrincipalType("User").setPrincipalName("ann"))
                .build();
        AccessRight asBroker = AccessRight.onCluster(AclOperation.CLUSTER_ACTION);
        AccessRight alter = AccessRight.onCluster(AclOperation.ALTER);
        for (AccessRight one : List.of(asBroker, alter)) {
            assertThat(ask(request, one).getMissingRight()).contains("may not");
            assertThat(handled).isEqualTo(OWN);
        }

        ask(request, asBroker, alter);
        assertThat(handled).isEqualTo(request);
        assertThat(audited).singleElement().asString().contains("acts for User:ann");

        clock.advanceMs(TimeUnit.MINUTES.toMillis(59));
        ask(request, asBroker, alter);
        assertThat(audited).hasSize(1);
        clock.advanceMs(TimeUnit.MINUTES.toMillis(1));
        ask(request, asBroker, alter);
        assertThat(audited).hasSize(2);
    }

    @Test
    void logsNeedOnlyTheRightToDescribeTheirTopic() {
        complete.getHostedLogsBuilder().addLogsBuilder().setTopic("open");
        complete.getHostedLogsBuilder().addLogsBuilder().setTopic(SECRET);

        assertThat(
                ask(NodeStatusRequest.newBuilder().addLogTopics("open").addLogTopics(SECRET).build(), ON_OPEN)
                        .getHostedLogs().getLogsList())
                .extracting(HostedLog::getTopic).containsExactly("open");
    }

    @Test
    void eachRequestAboutAMirrorExceptItsDescriptionNeedsAlterAndIsAuditedWithoutSecrets() {
        MirrorTopicFilter all = MirrorTopicFilter.getDefaultInstance();
        for (MirrorRequest.Builder each : List.of(MirrorRequest.newBuilder().setCheck(Events.mirror("m")),
                MirrorRequest.newBuilder().setSynchronize(all),
                MirrorRequest.newBuilder().setListSourceOffsets(all),
                MirrorRequest.newBuilder()
                        .setChange(MirrorChange.newBuilder()
                                .setAlter(MirrorAlteration.newBuilder().setDefinition(Events.mirror("m")))),
                MirrorRequest.newBuilder().setChange(MirrorChange.newBuilder()
                        .setCreate(MirrorCreation.newBuilder().setDefinition(Events.mirror("m")))))) {
            NodeStatusRequest request = NodeStatusRequest.newBuilder().setMirror(each.setName("m")).build();
            assertThat(ask(request, DESCRIBE).getMissingRight()).endsWith("may not Alter the cluster");
            assertThat(handled).isEqualTo(OWN);
            ask(request, DESCRIBE, AccessRight.onCluster(AclOperation.ALTER));
            assertThat(handled).isEqualTo(request);
        }
        assertThat(audited).hasSize(5).asString().contains("mirror m", "source:9092")
                .doesNotContain("hunter2");
    }

    @Test
    void aMirrorWithHiddenTopicsIsMarkedAsIncomplete() {
        NodeStatusRequest request = NodeStatusRequest.newBuilder()
                .setMirror(MirrorRequest.newBuilder().setDescribe(MirrorTopicFilter.getDefaultInstance()))
                .build();
        MirrorDescription.Builder mirror = complete.getMirrorBuilder().addMirrorsBuilder()
                .setDefinition(Events.mirror("m").setTopics("open|" + SECRET));
        for (String each : List.of("open", SECRET))
            mirror.addTopics(MirroredTopicDescription.newBuilder().setName(each))
                    .addPartitions(CopyProgress.newBuilder().setTopic(each))
                    .addFindings(MirrorFinding.newBuilder().setKind("topic").setName(each).setBlocking(true));
        assertThat(ask(request).hasMirror()).isFalse();
        MirrorDescription shown = ask(request, DESCRIBE, ON_OPEN).getMirror().getMirrors(0);
        assertThat(shown.toString()).contains("open").doesNotContain(SECRET);
        assertThat(shown.getHasHiddenTopics()).isTrue();
        assertThat(shown.getFindingsList()).filteredOn(MirrorFinding::getBlocking).hasSize(2);
        assertThat(ask(request, DESCRIBE, ON_OPEN, GrantedRights.onTopic(AclOperation.DESCRIBE, SECRET)))
                .isEqualTo(complete.build());
    }

    @Test
    void everybodyMayAskWhetherTheNodeIsReady() {
        assertThat(ask(OWN)).isEqualTo(NodeStatusResponse.newBuilder().setReady(true).setNodeId(3).build());
    }

    @Test
    void moreNeedsARightToTheCluster() {
        assertThat(ask(CLUSTER).getMissingRight()).isEqualTo("User:ANONYMOUS may not Describe the cluster");
        assertThat(handled).isEqualTo(OWN);
        assertThat(ask(CLUSTER, DESCRIBE).getVersion()).isEqualTo("1.0");
        assertThat(handled).isEqualTo(CLUSTER);
    }

    @Test
    void aScrubNeedsARightToChangeTheCluster() {
        assertThat(ask(SCRUB, DESCRIBE).getMissingRight())
                .isEqualTo("User:ANONYMOUS may not Alter the cluster");
        assertThat(handled).isEqualTo(OWN);
        assertThat(ask(SCRUB, DESCRIBE, AccessRight.onCluster(AclOperation.ALTER)).getMissingRight())
                .isEmpty();
        assertThat(handled).isEqualTo(SCRUB);
        ask(SCRUB, DESCRIBE, AccessRight.onCluster(AclOperation.CLUSTER_ACTION));
        assertThat(handled).isEqualTo(SCRUB);
    }

    @Test
    void aScrubIsAudited() {
        ask(SCRUB, DESCRIBE, AccessRight.onCluster(AclOperation.ALTER));
        assertThat(audited).singleElement().asString().endsWith("NodeStatus scrubs all topics");
    }

    @Test
    void topicsThatTheClientMayNotDescribeAreLeftOut() {
        for (String each : List.of("open", SECRET)) {
            complete.addTroubledPartitions(TroubledPartition.newBuilder().setTopic(each))
                    .addDamagedReplicas(DamagedReplica.newBuilder().setTopic(each));
            complete.getRemoteStorageBuilder().addPartitions(TieredPartition.newBuilder().setTopic(each));
        }
        complete.setAutomaticBalance("cannot drain all replicas: " + SECRET + "-0 has no other broker.")
                .setDamagedReplicaCount(2).getRemoteStorageBuilder()
                .setProblem("Failed to put a/" + SECRET + "/0");
        NodeStatusResponse response = ask(CLUSTER, DESCRIBE, ON_OPEN);
        assertThat(response.toString()).doesNotContain(SECRET);
        assertThat(response.getTroubledPartitionsList()).map(TroubledPartition::getTopic)
                .containsExactly("open");
        assertThat(response.getRemoteStorage().getPartitionsCount()).isOne();
        assertThat(response.getRemoteStorage().getProblem()).isEqualTo(VisibleStatus.WITHHELD);
        assertThat(response.getDamagedReplicaCount()).as("damage is not taken for health").isEqualTo(2);
        assertThat(ask(CLUSTER, DESCRIBE, ON_OPEN, GrantedRights.onTopic(AclOperation.DESCRIBE, SECRET)))
                .isEqualTo(complete.build());
    }

    @Test
    void countsDoNotShowWhetherAHiddenTopicExists() {
        ask(CLUSTER.toBuilder().addTopics(SECRET).build(), DESCRIBE);
        assertThat(handled.getTopicsList()).containsExactly("");
    }

    @Test
    void aShareGroupNeedsItsOwnRightAndShowsOnlyVisibleTopics() {
        NodeStatusRequest request = NodeStatusRequest.newBuilder().addShareGroups("jobs").build();
        assertThat(ask(request).getMissingRight()).endsWith("may not Describe group jobs");
        ask(request, DESCRIBE);
        assertThat(handled).isEqualTo(OWN);
        ShareGroupStatus.Builder visible = ShareGroupStatus.newBuilder().setGroup("jobs").setPartitionCount(1)
                .addPartitions(SharePartitionStatus.newBuilder().setTopic("open"));
        complete.addShareGroups(visible.clone().setPartitionCount(2)
                .addPartitions(SharePartitionStatus.newBuilder().setTopic(SECRET)));
        assertThat(ask(request, ON_OPEN, new AccessRight(AclOperation.DESCRIBE, ResourceType.GROUP, "jobs"))
                .getShareGroupsList()).containsExactly(visible.build());
    }

    @Test
    void throttledClientsNeedTheRightToDescribeQuotas() {
        NodeStatusRequest request = NodeStatusRequest.newBuilder().setIncludeThrottled(true).build();
        assertThat(ask(request, DESCRIBE).getMissingRight()).endsWith("may not DescribeConfigs the cluster");
        assertThat(handled).isEqualTo(OWN);
        ask(request, DESCRIBE, AccessRight.onCluster(AclOperation.DESCRIBE_CONFIGS));
        assertThat(handled).isEqualTo(request);
    }

    @Test
    void aWriterThatIsHeldBackIsNamedOnlyToThoseWhoMayListClients() {
        complete.addHeldBackPartitionsBuilder().setTopic("open").setHeaviestWriter("loader");
        complete.addHeldBackPartitionsBuilder().setTopic(SECRET).setHeaviestWriter("accountant");

        assertThat(ask(CLUSTER, DESCRIBE, ON_OPEN).toString()).contains("open").doesNotContain("loader",
                "accountant", SECRET);
        assertThat(ask(CLUSTER, DESCRIBE, ON_OPEN, AccessRight.onCluster(AclOperation.DESCRIBE_CONFIGS))
                .toString())
                .contains("loader").doesNotContain("accountant", SECRET);
    }
}
