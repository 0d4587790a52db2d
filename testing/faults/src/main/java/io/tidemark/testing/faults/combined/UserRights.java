package io.tidemark.testing.faults.combined;

import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterUser;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The credentials, ACLs and quotas of the users. Only the administrator is a super user. */
final class UserRights {
    private static final int SCRAM_ITERATIONS = 4096;
    /** Little more than what the workloads write to a broker, so the share group is throttled whenever it lags. */
    private static final double WORKER_BYTES_PER_SECOND = 24_000;
    /** Reached by the bursts that follow an outage, and by readers that begin at the first record. */
    private static final double APPLICATION_BYTES_PER_SECOND = 400_000;

    private static final ResourcePattern TOPICS = prefixed(ResourceType.TOPIC, "faults-");
    private static final ResourcePattern GROUPS = prefixed(ResourceType.GROUP, "verify-");

    private UserRights() {}

    static void addUsers(ClusterEndpoint cluster) throws Exception {
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, SCRAM_ITERATIONS);
        List<UserScramCredentialAlteration> users = new ArrayList<>();
        for (ClusterUser each : EnumSet.complementOf(EnumSet.of(ClusterUser.ADMIN)))
            users.add(new UserScramCredentialUpsertion(each.login(), scram, cluster.security().password()));
        try (Admin admin = cluster.admin()) {
            admin.alterUserScramCredentials(users).all().get();
        }
    }

    static void addAclsAndQuotas(ClusterEndpoint cluster) throws Exception {
        try (Admin admin = cluster.admin()) {
            admin.createAcls(acls()).all().get();
            admin.alterClientQuotas(List.of(quota(ClusterUser.WORKER, WORKER_BYTES_PER_SECOND),
                    quota(ClusterUser.APPLICATION, APPLICATION_BYTES_PER_SECOND))).all().get();
        }
    }

    private static List<AclBinding> acls() {
        ResourcePattern allTopics = new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL);
        ResourcePattern allGroups = new ResourcePattern(ResourceType.GROUP, "*", PatternType.LITERAL);
        ResourcePattern cluster = new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster",
                PatternType.LITERAL);
        return List.of(allow(ClusterUser.APPLICATION, AclOperation.READ, TOPICS),
                allow(ClusterUser.APPLICATION, AclOperation.WRITE, TOPICS),
                allow(ClusterUser.APPLICATION, AclOperation.READ, GROUPS),
                allow(ClusterUser.APPLICATION, AclOperation.WRITE,
                        prefixed(ResourceType.TRANSACTIONAL_ID, "verify-")),
                allow(ClusterUser.APPLICATION, AclOperation.ALL, prefixed(ResourceType.TOPIC, "verify-")),
                allow(ClusterUser.APPLICATION, AclOperation.ALTER, cluster),
                allow(ClusterUser.WORKER, AclOperation.READ, TOPICS),
                allow(ClusterUser.WORKER, AclOperation.READ, GROUPS),
                allow(ClusterUser.MIRROR, AclOperation.READ, allTopics),
                allow(ClusterUser.MIRROR, AclOperation.DESCRIBE_CONFIGS, allTopics),
                allow(ClusterUser.MIRROR, AclOperation.DESCRIBE, allGroups),
                allow(ClusterUser.MIRROR, AclOperation.DESCRIBE, cluster),
                allow(ClusterUser.MIRROR, AclOperation.DESCRIBE_CONFIGS, cluster),
                allow(ClusterUser.GUEST, AclOperation.DESCRIBE, TOPICS));
    }

    private static ResourcePattern prefixed(ResourceType type, String prefix) {
        return new ResourcePattern(type, prefix, PatternType.PREFIXED);
    }

    private static AclBinding allow(ClusterUser user, AclOperation operation, ResourcePattern resource) {
        return new AclBinding(resource,
                new AccessControlEntry("User:" + user.login(), "*", operation, AclPermissionType.ALLOW));
    }

    private static ClientQuotaAlteration quota(ClusterUser user, double bytesPerSecond) {
        return new ClientQuotaAlteration(new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, user.login())),
                List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", bytesPerSecond),
                        new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond)));
    }
}
