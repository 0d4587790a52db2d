package io.tidemark.controller.call;

import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.SupportedFeature;
import java.util.List;

/** Converts between the features in a hello and those in the metadata. Stateless. */
public final class FeatureRanges {
    /** The maximum number of features per controller, which is more than any has; further ones are ignored. */
    public static final int MAX_FEATURES = 256;

    /** The features of this release. */
    public static final List<FeatureRange> ANNOUNCED = KnownFeatures.ANNOUNCED.stream()
            .map(feature -> FeatureRange.newBuilder().setName(feature.getName())
                    .setMinLevel(feature.getMinLevel()).setMaxLevel(feature.getMaxLevel()).build())
            .toList();

    private FeatureRanges() {}

    public static List<SupportedFeature> toFeatures(List<FeatureRange> ranges) {
        return ranges.stream().limit(MAX_FEATURES)
                .map(range -> SupportedFeature.newBuilder().setName(range.getName())
                        .setMinLevel(range.getMinLevel()).setMaxLevel(range.getMaxLevel()).build())
                .toList();
    }
}
