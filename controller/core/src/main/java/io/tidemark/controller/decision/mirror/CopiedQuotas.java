package io.tidemark.controller.decision.mirror;

import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.mirror.SourceQuotas;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.quota.AlterClientQuotas;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;

/** Sets and removes the quotas that a mirror has read from its source. */
final class CopiedQuotas {
    private CopiedQuotas() {}

    /** Decides each quota alone, so that a key that is unknown here does not hold back the others of its entity. */
    static void apply(MirrorBatch batch, SourceQuotas source, DecisionContext context) {
        for (ClientQuotaChanged quota : source.getQuotasList()) {
            var decided = new AlterClientQuotas().decide(batch.image(), request(quota), context);
            Optional.ofNullable(decided.response().entries().getFirst().errorMessage())
                    .or(() -> batch.add(decided.records()).map(Refusal::why))
                    .ifPresent(why -> batch.report("quota", name(quota), why, false));
        }
    }

    private static AlterClientQuotasRequestData request(ClientQuotaChanged quota) {
        List<EntityData> entity = quota.getEntityList().stream().map(each -> new EntityData()
                .setEntityType(each.getType()).setEntityName(each.hasName() ? each.getName() : null))
                .toList();
        OpData operation = new OpData().setKey(quota.getKey()).setValue(quota.getValue())
                .setRemove(!quota.hasValue());
        return new AlterClientQuotasRequestData()
                .setEntries(List.of(new EntryData().setEntity(entity).setOps(List.of(operation))));
    }

    private static String name(ClientQuotaChanged quota) {
        return quota.getEntityList().stream()
                .map(each -> each.getType() + " " + (each.hasName() ? each.getName() : "(default)"))
                .collect(Collectors.joining(", ", quota.getKey() + " of ", ""));
    }
}
