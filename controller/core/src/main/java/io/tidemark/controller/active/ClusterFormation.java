package io.tidemark.controller.active;

import io.tidemark.common.metadata.record.ClusterFormed;
import io.tidemark.common.metadata.record.FeatureLevelChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.ScramCredentialChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * The first records of a new cluster, written by its first active controller.
 *
 * @param clusterId the id that the cluster keeps for ever, not empty
 * @param featureLevels the initial levels of the cluster's features, from 1
 * @param users the SCRAM credentials of the first users
 */
public record ClusterFormation(String clusterId, SortedMap<String, Integer> featureLevels,
        List<ScramCredentialChanged> users) {
    public ClusterFormation {
        if (clusterId.isEmpty())
            throw new IllegalArgumentException("a cluster needs an id");
    }

    List<MetadataRecord> records() {
        List<MetadataRecord> records = new ArrayList<>();
        records.add(MetadataRecord.newBuilder()
                .setClusterFormed(ClusterFormed.newBuilder().setClusterId(clusterId)).build());
        featureLevels.forEach((name, level) -> records.add(MetadataRecord.newBuilder()
                .setFeatureLevelChanged(FeatureLevelChanged.newBuilder().setName(name).setLevel(level))
                .build()));
        users.forEach(
                each -> records.add(MetadataRecord.newBuilder().setScramCredentialChanged(each).build()));
        return records;
    }
}
