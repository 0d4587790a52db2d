package io.tidemark.controller.decision.token;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** The delegation tokens of each user, with which a removed user could still log in. Immutable. */
public final class OwnedTokens {
    private final Map<String, List<DelegationTokenChanged>> byOwner;

    public OwnedTokens(ClusterImage image) {
        byOwner = image.access().tokens().values().stream()
                .collect(Collectors.groupingBy(DelegationTokenChanged::getOwner));
    }

    /** Returns the records that remove the tokens of a user. */
    public List<MetadataRecord> removals(String user) {
        return byOwner.getOrDefault(KafkaPrincipal.USER_TYPE + ":" + user, List.of()).stream()
                .map(TokenRules::removed).toList();
    }
}
