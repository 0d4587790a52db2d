package io.tidemark.controller.node;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.controller.identity.ControllerIdentity;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns when another controller has formed the cluster without users that this one was prepared with: only the first
 * active controller adds its users. Checks once, when the cluster is formed. Confined to the controller's shard.
 */
final class InitialUsersCheck {
    private static final Logger LOG = LoggerFactory.getLogger(InitialUsersCheck.class);

    private List<ScramCredentialChanged> expected;

    /** Creates the check, which does nothing on a node that has been in a cluster before. */
    InitialUsersCheck(List<ScramCredentialChanged> users, ControllerIdentity identity) {
        expected = identity.clusterId().isEmpty() ? users : List.of();
    }

    void onCommitted(ClusterImage image) {
        if (expected.isEmpty() || image.clusterId().isEmpty())
            return;
        String missing = expected.stream()
                .filter(each -> image.access()
                        .credential(new ScramKey(each.getUser(), each.getMechanism())) == null)
                .map(ScramCredentialChanged::getUser).distinct().collect(Collectors.joining(", "));
        expected = List.of();
        if (!missing.isEmpty())
            LOG.warn(
                    "The cluster lacks the first users of this node ({}): another controller formed it without them; "
                            + "'tidemark users add' adds them",
                    missing);
    }
}
