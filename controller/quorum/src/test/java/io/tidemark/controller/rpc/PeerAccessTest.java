package io.tidemark.controller.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.AclRemoved;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.rpc.PeerAccess.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

class PeerAccessTest {
    static final AclAdded MAY_CONNECT = AclAdded.newBuilder().setId(UuidValues.of(new Uuid(1, 1)))
            .setPrincipal("User:node").setHost("*").setResourceType(ResourceType.CLUSTER.code())
            .setResourceName(Resource.CLUSTER_NAME).setPatternType(PatternType.LITERAL.code())
            .setOperation(AclOperation.CLUSTER_ACTION.code())
            .setPermissionType(AclPermissionType.ALLOW.code()).build();

    private ClusterImage image = ClusterImage.EMPTY;

    private static NodeConfig config(String authorizer) {
        return NodeConfigs.of("process.roles=controller", "node.id=1",
                "controller.quorum.voters=1@localhost:9093",
                "listeners=CONTROLLER://localhost:9093", "log.dirs=/data",
                "authorizer.class.name=" + authorizer,
                authorizer.isEmpty() ? "" : "super.users=User:root;User:admin");
    }

    private void replay(MetadataRecord.Builder record) {
        image = image.replay(record.build());
    }

    @Test
    void whoHasClusterActionMayConnectOnceTheControllerHasMetadata() throws IOException {
        PeerAccess access = PeerAccess.of(config("org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                () -> image).orElseThrow();
        EmbeddedChannel channel = new EmbeddedChannel();
        assertThat(check(access, channel, "root")).isInstanceOf(Verdict.Permitted.class);
        assertThat(check(access, channel, "node")).isInstanceOf(Verdict.TooEarly.class);
        image = image.replay(Events.clusterFormed("cluster"));
        assertThat(check(access, channel, "node"))
                .isEqualTo(new Verdict.Refused("User:node may not ClusterAction the"
                        + " cluster: grant it that right, or add it to super.users of all nodes."));
        replay(MetadataRecord.newBuilder().setAclAdded(MAY_CONNECT));
        assertThat(check(access, channel, "node")).isInstanceOf(Verdict.Permitted.class);
        assertThat(check(access, channel, "")).isInstanceOf(Verdict.Refused.class).asString()
                .contains("User:ANONYMOUS");
        replay(MetadataRecord.newBuilder().setAclRemoved(AclRemoved.newBuilder().setId(MAY_CONNECT.getId())));
        assertThat(check(access, channel, "node")).isInstanceOf(Verdict.Refused.class);
    }

    @Test
    void withoutAnAuthorizerNobodyIsChecked() throws IOException {
        assertThat(PeerAccess.of(config(""), () -> image)).isEmpty();
    }

    private static Verdict check(PeerAccess access, Channel channel, String user) {
        List<Verdict> verdicts = new ArrayList<>();
        access.check(channel, user.isEmpty() ? Optional.empty() : Optional.of(AccessSettings.principal(user)),
                verdicts::add);
        return verdicts.getFirst();
    }
}
