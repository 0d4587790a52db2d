package io.tidemark.broker.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.scheduler.WriterRights.TargetUse;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import io.tidemark.sim.SimulatedScheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** All writers but "eve" are super users, and only "ann" has a credential. */
class WriterRightsTest {
    private static final ByteString KEY = ByteString.copyFrom(new byte[32]);

    private final NodeConfig config = NodeConfigs.of(
            "authorizer.class.name=" + SecurityKeys.STANDARD_AUTHORIZER,
            "super.users=User:ann;User:removed;User:certified");
    private final ClusterImage image = ClusterImage.EMPTY.replay(Events.record()
            .setScramCredentialChanged(ScramCredentialChanged.newBuilder().setUser("ann")
                    .setMechanism(ScramMechanism.SCRAM_SHA_256).setSalt(KEY).setStoredKey(KEY)
                    .setServerKey(KEY)
                    .setIterations(4_096))
            .build());
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);

    private static TargetUse use(String user, boolean isScramUser) {
        return new TargetUse(Schedules.writer(user, isScramUser), "orders");
    }

    @Test
    void aWriterIsRevokedByTheLossOfItsCredentialOrOfItsRight() {
        Map<TargetUse, String> revoked = new HashMap<>();

        new WriterRights(Authorization.of(config, () -> image, scheduler.clock()), () -> image,
                config.listeners())
                .findRevoked(scheduler.shard("shard"),
                        Set.of(use("ann", true), use("removed", true), use("certified", false),
                                use("eve", false)),
                        revoked::putAll);

        assertThat(revoked).isEqualTo(
                Map.of(use("removed", true), "The writer, User:removed, is no longer a user of the cluster.",
                        use("eve", false), "The writer, User:eve, may no longer write to the target."));
    }
}
