package io.tidemark.common.admin.declared;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.text.Wording;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.quota.ClientQuotaEntity;

/**
 * What some files declare, or what an export has found. No resource occurs twice.
 *
 * @param clusters one for each document that names the clusters it is meant for
 */
public record DeclaredState(List<ClusterIds> clusters, DeclaredScope scope, List<DeclaredTopic> topics,
        List<DeclaredUser> users, Map<AclBinding, SourceLine> acls, List<DeclaredQuota> quotas,
        List<DeclaredGroup> groups, List<DeclaredSubject> subjects) {
    /** The lists of a file. */
    public enum Section {
        TOPICS,
        USERS,
        ACLS,
        QUOTAS,
        GROUPS,
        SCHEMAS;

        public String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public record ClusterIds(List<String> ids, SourceLine at) {}

    public record DeclaredSetting(String value, SourceLine at) {}

    /** A number that is left out is the cluster's default for a new topic, and is not compared. */
    public record DeclaredTopic(String name, Optional<Integer> partitions, Optional<Integer> replicas,
            Map<String, DeclaredSetting> config, SourceLine at) {}

    /**
     * A user who logs in by SCRAM.
     *
     * @param mechanisms empty to keep those that the user has
     * @param passwordVariable the name of an environment variable
     */
    public record DeclaredUser(String name, Set<ScramMechanism> mechanisms, Optional<Path> passwordFile,
            Optional<String> passwordVariable, SourceLine at) {}

    public record DeclaredQuota(ClientQuotaEntity entity, Map<String, Double> limits, SourceLine at) {}

    public record DeclaredGroup(String name, Map<String, DeclaredSetting> config, SourceLine at) {}

    /** A subject with at least one version, of which the last is the current one. */
    public record DeclaredSubject(String name, Optional<String> compatibility, List<DeclaredVersion> versions,
            SourceLine at) {}

    /**
     * A schema of a subject.
     *
     * @param definition without references, since their numbers depend on the registry
     * @param references the target of each name: SUBJECT, SUBJECT:VERSION, or SUBJECT@N for the Nth declared version
     */
    public record DeclaredVersion(SchemaDefinition definition, Map<String, String> references,
            SourceLine at) {}

    /** Fails if a document names clusters, and this is none of them. */
    public void requireCluster(String id) throws CommandException {
        for (ClusterIds each : clusters) {
            if (!each.ids().contains(id))
                throw each.at().error("the file is for the " + Wording.named("cluster", each.ids())
                        + ", but this is the cluster " + id + "; if that is intended, add --cluster-id="
                        + id);
        }
    }
}
