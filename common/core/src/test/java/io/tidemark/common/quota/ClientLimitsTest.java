package io.tidemark.common.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.QuotaEntityPart;
import io.tidemark.common.quota.ClientLimits.ClientLimit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ClientLimitsTest {
    private static final String DEFAULT = "(default)";

    /** Whom a limit is for, and who shares it if the client is ann with the client id app. */
    private record Case(@Nullable String user, @Nullable String clientId, MeteredClients shared,
            boolean isByName) {}

    /** In Kafka's order of precedence. */
    private static final List<Case> CASES = List.of(
            new Case("ann", "app", new MeteredClients("ann", "app"), true),
            new Case("ann", DEFAULT, new MeteredClients("ann", "app"), false),
            new Case("ann", null, new MeteredClients("ann", ""), true),
            new Case(DEFAULT, "app", new MeteredClients("ann", "app"), false),
            new Case(DEFAULT, DEFAULT, new MeteredClients("ann", "app"), false),
            new Case(DEFAULT, null, new MeteredClients("ann", ""), false),
            new Case(null, "app", new MeteredClients("", "app"), true),
            new Case(null, DEFAULT, new MeteredClients("", "app"), false));

    @Test
    void theMostSpecificLimitApplies() {
        for (int first = 0; first < CASES.size(); first++) {
            List<MetadataRecord> records = new ArrayList<>();
            for (int i = first; i < CASES.size(); i++)
                records.add(limit(CASES.get(i), 100 + i));
            Case expected = CASES.get(first);
            assertEquals(new ClientLimit(100 + first, expected.shared(), expected.isByName()),
                    limits(records).find("ann", "app"));
        }
    }

    @Test
    void nobodyElseIsLimited() {
        ClientLimits limits = limits(List.of(limit(CASES.get(0), 1), limit(CASES.get(2), 2)));
        assertNull(limits.find("bob", "app"));
        assertEquals(new ClientLimit(2, new MeteredClients("ann", ""), true), limits.find("ann", "other"));
    }

    @Test
    void aLimitOfAnotherKindDoesNotApply() {
        List<MetadataRecord> records = List.of(limit(CASES.get(0), 1));
        ClusterImage image = ClusterImage.EMPTY.replay(records, 1).after();
        assertTrue(ClientLimits.of(image.quotas(), QuotaKind.CONSUMED_BYTES).isEmpty());
    }

    private static ClientLimits limits(List<MetadataRecord> records) {
        ClusterImage image = ClusterImage.EMPTY.replay(records, records.size()).after();
        return ClientLimits.of(image.quotas(), QuotaKind.PRODUCED_BYTES);
    }

    private static MetadataRecord limit(Case whose, double value) {
        ClientQuotaChanged.Builder event = ClientQuotaChanged.newBuilder()
                .setKey(QuotaKind.PRODUCED_BYTES.key()).setValue(value);
        addPart(event, "client-id", whose.clientId());
        addPart(event, "user", whose.user());
        return MetadataRecord.newBuilder().setClientQuotaChanged(event).build();
    }

    private static void addPart(ClientQuotaChanged.Builder event, String type, @Nullable String name) {
        if (name == null)
            return;
        QuotaEntityPart.Builder part = QuotaEntityPart.newBuilder().setType(type);
        event.addEntity(name.equals(DEFAULT) ? part : part.setName(name));
    }
}
