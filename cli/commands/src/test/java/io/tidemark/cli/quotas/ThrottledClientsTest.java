package io.tidemark.cli.quotas;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.status.ClientsPart;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.status.ThrottledClient;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class ThrottledClientsTest {
    private static final ThrottledClient ANN = ThrottledClient.newBuilder().setUser("ann")
            .setClientId("app\u001b[2J").setQuota("producer_byte_rate").setLimit(5_000_000)
            .setUsage(5_400_000)
            .setDelayMs(1_200).setSinceMs(90_000).build();

    private static Node node(int id) {
        return new Node(id, "localhost", 9092 + id);
    }

    private static NodeStatusResult answer(ClientsPart.Builder response) {
        return new NodeStatusResult.Answered(StatusParts.EMPTY.with(response.build()), 0, 0);
    }

    private static String text(Consumer<PrintWriter> printed) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        printed.accept(out);
        out.flush();
        return text.toString();
    }

    @Test
    void eachClientIsShownWithItsLimitAndUsage() {
        ThrottledClients found = ThrottledClients.of(Map.of(node(1),
                answer(ClientsPart.newBuilder().setThrottledClientCount(1).addThrottledClients(ANN))));
        assertThat(text(found::print))
                .contains("user ann, client app?[2J", "5.00 MB/s", "5.40 MB/s", "1,200 ms")
                .endsWith("1 client\n");
        assertThat(text(found::printJson)).contains("\"broker\":1,\"user\":\"ann\"", "\"delayMs\":1200")
                .doesNotContain("\u001b");
        assertThat(text(err -> assertThat(found.report(err)).isZero())).isEmpty();
    }

    @Test
    void aBrokerThatDoesNotKnowIsNamed() {
        ThrottledClients found = ThrottledClients
                .of(Map.of(node(1), answer(ClientsPart.newBuilder())));
        assertThat(text(err -> assertThat(found.report(err)).isEqualTo(2)))
                .contains("Broker 1 does not report");
    }
}
