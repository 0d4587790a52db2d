package io.tidemark.common.admin.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientTimeoutsTest {
    private static final String REQUEST = "request.timeout.ms";
    private static final String API = "default.api.timeout.ms";
    private static final String DELIVERY = "delivery.timeout.ms";
    private static final Map<String, Object> ADMIN = Map.of(REQUEST, 5_000, API, 15_000);

    @Test
    void withoutSettingsTheDefaultsApply() {
        assertThat(ClientTimeouts.forAdmin(ADMIN, Map.of())).isEqualTo(ADMIN);
    }

    @Test
    void aLongRequestTimeoutExtendsTheOperation() {
        assertThat(ClientTimeouts.forAdmin(ADMIN, Map.of(REQUEST, "30000 "))).containsEntry(API, 60_000);
        assertThat(ClientTimeouts.forAdmin(ADMIN, Map.of(REQUEST, "2147483647")))
                .containsEntry(API, Integer.MAX_VALUE);
    }

    @Test
    void aShortOperationShortensItsRequests() {
        assertThat(ClientTimeouts.forAdmin(ADMIN, Map.of(API, "2000")))
                .isEqualTo(Map.of(REQUEST, 1_000, API, "2000"));
    }

    @Test
    void aChangeHasTwoThirdsOfTheTimeUnlessTheOperatorLimitsIt() {
        assertThat(ClientTimeouts.forChange(ADMIN, Map.of())).isEqualTo(Map.of(REQUEST, 10_000));
        assertThat(ClientTimeouts.forChange(ADMIN, Map.of(REQUEST, "5000"))).isEmpty();
    }

    @Test
    void aDeliveryHasTimeToLinger() {
        assertThat(ClientTimeouts.forProducer(Map.of(REQUEST, 15_000, DELIVERY, 30_000),
                Map.of("linger.ms", "20000"))).containsEntry(DELIVERY, 50_000);
    }

    @Test
    void aShortDeliveryShortensTheProducersOwnRequestTimeout() {
        assertThat(ClientTimeouts.forProducer(Map.of(), Map.of(DELIVERY, "5000"))).containsEntry(REQUEST,
                2_500);
        assertThat(ClientTimeouts.forProducer(Map.of(), Map.of(DELIVERY, "5000", "linger.ms", "4000")))
                .containsEntry(REQUEST, 500);
    }

    @Test
    void besideAPlaceholderTheClientsOwnDefaultsApply() {
        Map<String, Object> given = Map.of(REQUEST, "${env:TIMEOUT}");
        assertThat(ClientTimeouts.forAdmin(ADMIN, given)).isEqualTo(given);
    }
}
