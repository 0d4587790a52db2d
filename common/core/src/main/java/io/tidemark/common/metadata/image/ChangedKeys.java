package io.tidemark.common.metadata.image;

import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** The keys of everything except topics that a replay changed. Filled by one thread, then not modified any more. */
final class ChangedKeys {
    final Set<Integer> brokers = new HashSet<>();
    final Set<ConfigResource> configs = new HashSet<>();
    final Set<QuotaEntity> quotas = new HashSet<>();
    final Set<ScramKey> scram = new HashSet<>();
    final Set<Uuid> acls = new HashSet<>();
    final Set<String> tokens = new HashSet<>();
    final Set<String> features = new HashSet<>();
    final Set<Uuid> histories = new HashSet<>();
    boolean producerIds;
    boolean quorum;
    boolean mirrors;

    static ChangedKeys between(ClusterImage before, ClusterImage after) {
        ChangedKeys changed = new ChangedKeys();
        collect(before.brokers().byId(), after.brokers().byId(), changed.brokers);
        collect(before.configs().byResource(), after.configs().byResource(), changed.configs);
        collect(before.quotas().byEntity(), after.quotas().byEntity(), changed.quotas);
        collect(before.access().scram(), after.access().scram(), changed.scram);
        collect(before.access().aclsById(), after.access().aclsById(), changed.acls);
        collect(before.access().tokens(), after.access().tokens(), changed.tokens);
        collect(before.features().byName(), after.features().byName(), changed.features);
        collect(before.deletions().histories(), after.deletions().histories(), changed.histories);
        collect(before.deletions().markedById(), after.deletions().markedById(), changed.histories);
        collect(before.deletions().purged(), after.deletions().purged(), changed.histories);
        changed.producerIds = !before.producerIds().equals(after.producerIds());
        changed.quorum = !before.quorum().equals(after.quorum());
        changed.mirrors = !before.mirrors().equals(after.mirrors());
        return changed;
    }

    @SuppressWarnings("ReferenceEquality")
    private static <K, V> void collect(Map<K, V> before, Map<K, V> after, Set<K> changed) {
        if (before == after)
            return;
        before.forEach((key, was) -> {
            if (!Objects.equals(was, after.get(key)))
                changed.add(key);
        });
        after.keySet().stream().filter(key -> !before.containsKey(key)).forEach(changed::add);
    }

    boolean isEmpty() {
        return brokers.isEmpty() && configs.isEmpty() && quotas.isEmpty() && scram.isEmpty() && acls.isEmpty()
                && tokens.isEmpty() && features.isEmpty() && histories.isEmpty() && !producerIds && !quorum
                && !mirrors;
    }
}
