package io.tidemark.controller.decision.feature;

import static io.tidemark.controller.decision.Refusal.refused;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.FeatureLevelChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.SupportedFeature;
import io.tidemark.common.metadata.record.VoterAdded;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * Upgrades or downgrades the levels of features (KIP-584): all in the request, or none. Every registered broker, fenced
 * or not, every voter, and this controller must support the new level. Level 0 disables a feature.
 * {@code metadata.version} cannot be downgraded: records of its present level may be in the log.
 */
public final class UpdateFeatures implements Decision<UpdateFeaturesRequestData, UpdateFeaturesResponseData> {
    private final List<SupportedFeature> known;

    /** @param known the features that this controller supports */
    public UpdateFeatures(List<SupportedFeature> known) {
        this.known = List.copyOf(known);
    }

    @Override
    public ControllerResult<UpdateFeaturesResponseData> decide(ClusterImage image,
            UpdateFeaturesRequestData request, DecisionContext context) {
        List<MetadataRecord> records = new ArrayList<>();
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData().setErrorMessage(null);
        Set<String> seen = new HashSet<>();
        for (FeatureUpdateKey requested : request.featureUpdates()) {
            FeatureUpdateKey update = requested.duplicate()
                    .setMaxVersionLevel((short) ownLevel(image, requested));
            Optional<Refusal> refusal = seen.add(update.feature()) ? refuse(image, update)
                    : refused(Errors.INVALID_REQUEST, "The same feature is in the request more than once.");
            if (refusal.isPresent())
                return refusedAll(refusal.get());
            if (update.maxVersionLevel() != image.features().level(update.feature()))
                records.add(MetadataRecord.newBuilder()
                        .setFeatureLevelChanged(FeatureLevelChanged.newBuilder()
                                .setName(update.feature())
                                .setLevel(update.maxVersionLevel()))
                        .build());
            response.results().add(new UpdatableFeatureResult().setFeature(update.feature()));
        }
        if (!new BoundedBatch().add(records))
            return refusedAll(BoundedBatch.tooLarge());
        return request.validateOnly() ? ControllerResult.withoutRecords(response)
                : new ControllerResult<>(records, response);
    }

    /** Returns the level that an update means here. An upgrade to a release that is covered already changes nothing. */
    private int ownLevel(ClusterImage image, FeatureUpdateKey update) {
        int now = image.features().level(update.feature());
        if (KafkaLevels.isBuiltIn(update.feature(), update.maxVersionLevel()))
            return now;
        if (!KafkaLevels.isRelease(update.feature(), update.maxVersionLevel()))
            return update.maxVersionLevel();
        int level = KafkaLevels.ofRelease(update.maxVersionLevel(), known);
        return type(update) == UpgradeType.UPGRADE ? Math.max(now, level) : level;
    }

    private static UpgradeType type(FeatureUpdateKey update) {
        return update.allowDowngrade() ? UpgradeType.SAFE_DOWNGRADE
                : UpgradeType.fromCode(update.upgradeType());
    }

    private static ControllerResult<UpdateFeaturesResponseData> refusedAll(Refusal refusal) {
        return ControllerResult
                .withoutRecords(new UpdateFeaturesResponseData().setErrorCode(refusal.error().code())
                        .setErrorMessage(refusal.why()));
    }

    private Optional<Refusal> refuse(ClusterImage image, FeatureUpdateKey update) {
        String name = update.feature();
        int now = image.features().level(name);
        int level = update.maxVersionLevel();
        UpgradeType type = type(update);
        if (type == UpgradeType.UNKNOWN)
            return refused(Errors.INVALID_REQUEST, "Unknown feature upgrade type.");
        if (level == now)
            return Optional.empty();
        if (level < 0)
            return cannot(name, level, "a level must not be negative");
        if (level < now && type == UpgradeType.UPGRADE)
            return cannot(name, level, "it is at level " + now + ", and no downgrade was requested");
        if (level > now && type != UpgradeType.UPGRADE)
            return cannot(name, level, "it is at level " + now + ", and only a downgrade was requested");
        if (level < now && name.equals(KnownFeatures.METADATA_VERSION))
            return cannot(name, level, "records of level " + now + " may be in the log");
        return level == 0 ? Optional.empty() : refuseUnknown(image, name, level);
    }

    private Optional<Refusal> refuseUnknown(ClusterImage image, String name, int level) {
        if (!KnownFeatures.isAmong(known, name, level))
            return cannot(name, level, "the active controller does not support it");
        for (VoterAdded voter : image.quorum().voters().values()) {
            if (!KnownFeatures.isAmong(voter.getFeaturesList(), name, level))
                return cannot(name, level, "controller " + voter.getVoterId() + " does not support it");
        }
        for (BrokerImage broker : image.brokers().all()) {
            if (!broker.supports(name, level))
                return cannot(name, level, "broker " + broker.id() + " does not support it");
        }
        return Optional.empty();
    }

    private static Optional<Refusal> cannot(String name, int level, String since) {
        return refused(Errors.INVALID_UPDATE_VERSION,
                "Feature " + name + " cannot be updated to level " + level
                        + ", since " + since + ". Nothing was changed.");
    }
}
