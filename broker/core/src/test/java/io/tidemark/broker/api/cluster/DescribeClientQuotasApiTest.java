package io.tidemark.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.ClientQuotaChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.QuotaEntityPart;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData.ComponentData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the filters of quotas (KIP-546). */
class DescribeClientQuotasApiTest {
    private static final byte EXACT = 0;
    private static final byte DEFAULT = 1;
    private static final byte ANY = 2;

    private final ClusterImage quotas = quota(
            quota(quota(quota(ClusterImage.EMPTY, "user", "alice"), "user", null),
                    "client-id", "app", "user", "alice"),
            "ip", "10.0.0.1");

    private static ClusterImage quota(ClusterImage image, @Nullable String... typesAndNames) {
        ClientQuotaChanged.Builder event = ClientQuotaChanged.newBuilder().setKey("producer_byte_rate")
                .setValue(5);
        for (int i = 0; i < typesAndNames.length; i += 2) {
            QuotaEntityPart.Builder part = QuotaEntityPart.newBuilder()
                    .setType(Objects.requireNonNull(typesAndNames[i]));
            String name = typesAndNames[i + 1];
            event.addEntity(name == null ? part : part.setName(name));
        }
        return image.replay(MetadataRecord.newBuilder().setClientQuotaChanged(event).build());
    }

    private static ComponentData part(String type, int match, @Nullable String name) {
        return new ComponentData().setEntityType(type).setMatchType((byte) match).setMatch(name);
    }

    private DescribeClientQuotasResponseData described(boolean strict, ComponentData... parts) {
        return DescribeClientQuotasApi.describe(quotas,
                new DescribeClientQuotasRequestData().setStrict(strict).setComponents(List.of(parts)));
    }

    private void assertFound(int count, boolean strict, ComponentData... parts) {
        assertThat(described(strict, parts).entries()).hasSize(count);
    }

    private void assertRefused(Errors error, ComponentData... parts) {
        DescribeClientQuotasResponseData response = described(false, parts);
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(error);
        assertThat(response.entries()).isNull();
    }

    @Test
    void filterMatchesEntitiesWithItsPartsAndStrictFilterNoOthers() {
        assertFound(4, false);
        assertFound(0, true);
        assertFound(2, false, part("user", EXACT, "alice"));
        assertFound(1, true, part("user", EXACT, "alice"));
        assertFound(1, true, part("user", DEFAULT, null));
        assertFound(3, false, part("user", ANY, null));
        assertFound(2, true, part("user", ANY, null));
        assertFound(1, true, part("user", ANY, null), part("client-id", EXACT, "app"));
        assertFound(0, false, part("client-id", DEFAULT, null));
        assertFound(1, false, part("ip", ANY, null));
        assertThat(described(true, part("user", EXACT, "alice")).entries().getFirst().values().getFirst()
                .value())
                .isEqualTo(5);
    }

    @Test
    void invalidFilterIsRefused() {
        assertRefused(Errors.INVALID_REQUEST, part("", ANY, null));
        assertRefused(Errors.UNSUPPORTED_VERSION, part("planet", ANY, null));
        assertRefused(Errors.INVALID_REQUEST, part("user", ANY, null), part("user", DEFAULT, null));
        assertRefused(Errors.INVALID_REQUEST, part("user", EXACT, null));
        assertRefused(Errors.INVALID_REQUEST, part("user", DEFAULT, "alice"));
        assertRefused(Errors.INVALID_REQUEST, part("user", 9, null));
        assertRefused(Errors.INVALID_REQUEST, part("user", ANY, null), part("ip", ANY, null));
    }
}
