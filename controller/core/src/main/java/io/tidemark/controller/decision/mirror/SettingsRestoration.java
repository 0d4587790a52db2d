package io.tidemark.controller.decision.mirror;

import io.tidemark.common.access.BrokerAuthorizers;
import io.tidemark.common.metadata.image.ConfigImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.ContradictingRecord;
import io.tidemark.common.metadata.image.QuotaEntity;
import io.tidemark.common.metadata.image.ScramKey;
import io.tidemark.common.metadata.record.AclAdded;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.config.IncrementalAlterConfigs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;

/**
 * Adds the settings of a restore point that the cluster lacks. It overwrites none, so the passwords with which the new
 * cluster's nodes and operators log in stay valid. A config that is invalid here becomes a finding. Not thread-safe.
 */
record SettingsRestoration(MirrorBatch batch, DecisionContext context) {
    /** A record comes from the store, so an invalid one is no bug of the controller. */
    Optional<Refusal> add(MetadataRecord record) {
        try {
            return addIfMissing(record);
        } catch (ContradictingRecord | IllegalArgumentException e) {
            return MirrorBatch.invalid("The restore point has an invalid setting: " + e.getMessage());
        }
    }

    private Optional<Refusal> addIfMissing(MetadataRecord record) {
        return switch (record.getEventCase()) {
            case CONFIG_CHANGED -> addConfigs(record.getConfigChanged());
            case CLIENT_QUOTA_CHANGED -> addUnless(hasQuota(record.getClientQuotaChanged()), record);
            case SCRAM_CREDENTIAL_CHANGED ->
                addUnless(hasCredential(record.getScramCredentialChanged()), record);
            case ACL_ADDED -> BrokerAuthorizers.missingOnSome(batch.image()).flatMap(MirrorBatch::invalid)
                    .or(() -> addUnless(hasAcl(record.getAclAdded()), record));
            case MIRROR_CHANGED -> addPaused(record.getMirrorChanged());
            case MOVED_TOPIC_CHANGED -> batch.add(List.of(record));
            default -> unsupported();
        };
    }

    private Optional<Refusal> addUnless(boolean isPresent, MetadataRecord record) {
        return isPresent ? Optional.empty() : batch.add(List.of(record));
    }

    private boolean hasQuota(ClientQuotaChanged quota) {
        return batch.image().quotas().limit(QuotaEntity.of(quota.getEntityList()), quota.getKey())
                .isPresent();
    }

    private boolean hasCredential(ScramCredentialChanged user) {
        return batch.image().access().credential(new ScramKey(user.getUser(), user.getMechanism())) != null;
    }

    private boolean hasAcl(AclAdded acl) {
        return batch.image().access().aclsById().containsKey(UuidValues.toUuid(acl.getId()));
    }

    private Optional<Refusal> addPaused(MirrorChanged mirror) {
        return batch.image().mirrors().mirror(mirror.getName()) != null ? Optional.empty()
                : batch.define(mirror.toBuilder().setPaused(!mirror.getEnded()).build());
    }

    private Optional<Refusal> addConfigs(ConfigChanged configs) {
        if (configs.getType() == ConfigResourceType.TOPIC || configs.getType() == ConfigResourceType.BROKER)
            return unsupported();
        ConfigResource resource = new ConfigResource(configs.getType(), configs.getName());
        ConfigImage own = batch.image().configs().of(resource);
        Map<String, String> missing = configs.getEntriesList().stream()
                .filter(each -> own.value(each.getKey()) == null)
                .collect(Collectors.toMap(ConfigEntry::getKey, ConfigEntry::getValue, (_, later) -> later));
        return missing.isEmpty() ? Optional.empty() : set(resource, missing);
    }

    /** Sets configs, or reports why they are invalid. */
    Optional<Refusal> set(ConfigResource resource, Map<String, String> configs) {
        return set(resource, configs, problem -> {
            batch.report("config", resource.name(), problem, true);
            return Optional.empty();
        });
    }

    /** Sets configs through the decision that serves clients. */
    Optional<Refusal> set(ConfigResource resource, Map<String, String> configs,
            Function<String, Optional<Refusal>> ifInvalid) {
        // Kafka has the same names, but addresses the defaults of the cluster as a broker without a name.
        var type = org.apache.kafka.common.config.ConfigResource.Type
                .valueOf(resource.equals(ConfigResource.CLUSTER_DEFAULT) ? "BROKER" : resource.type().name());
        AlterConfigsResource altered = new AlterConfigsResource().setResourceType(type.id())
                .setResourceName(resource.name());
        configs.forEach((key, value) -> altered.configs()
                .add(new AlterableConfig().setName(key).setValue(value).setConfigOperation(OpType.SET.id())));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(altered);
        var decided = new IncrementalAlterConfigs().decide(batch.image(), request, context);
        String error = decided.response().responses().getFirst().errorMessage();
        if (error != null)
            return ifInvalid.apply("Failed to set %s of %s: %s"
                    .formatted(String.join(", ", new TreeSet<>(configs.keySet())), resource, error));
        return batch.add(decided.records());
    }

    private static Optional<Refusal> unsupported() {
        return MirrorBatch
                .invalid("The restore point has a setting that this release lacks: upgrade all nodes.");
    }
}
