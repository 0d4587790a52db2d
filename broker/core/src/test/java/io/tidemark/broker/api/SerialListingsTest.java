package io.tidemark.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.net.Waits;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SerialListingsTest {
    private static final int VERSION = 4;

    private final AtomicInteger arrived = new AtomicInteger();
    private final BlockingQueue<Responder<ListGroupsResponseData>> running = new LinkedBlockingQueue<>();

    private final class HeldListing implements ApiHandler<ListGroupsRequestData, ListGroupsResponseData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.LIST_GROUPS;
        }

        @Override
        public AccessRule<ListGroupsRequestData, ListGroupsResponseData> accessRule() {
            return AccessRule.unrestricted();
        }

        @Override
        public boolean isListing(ApiRequest<ListGroupsRequestData> request) {
            request.connection().shard().execute(arrived::incrementAndGet);
            return true;
        }

        @Override
        public void handle(ApiRequest<ListGroupsRequestData> request,
                Responder<ListGroupsResponseData> responder) {
            running.add(responder);
        }
    }

    @Test
    void theNextListingBeginsHoweverTheOneBeforeEnds(@TempDir Path root) throws Exception {
        try (TestBroker broker = new TestBroker(root, _ -> List.of(new HeldListing()));
                RawClient first = broker.connect();
                RawClient second = broker.connect();
                RawClient third = broker.connect()) {
            for (RawClient each : List.of(first, second, third))
                each.send(broker.frame(ApiKeys.LIST_GROUPS, VERSION, new ListGroupsRequestData()));
            Waits.until("all have arrived", () -> arrived.get() == 3);

            onlyRunning().closeConnection();
            onlyRunning().respond(new ListGroupsResponseData());
            onlyRunning().respond(new ListGroupsResponseData());

            Waits.until("all are answered", () -> broker.requests.count() == 0);
        }
    }

    private Responder<ListGroupsResponseData> onlyRunning() throws InterruptedException {
        Waits.until("a listing runs", () -> !running.isEmpty());
        assertThat(running).hasSize(1);
        return running.remove();
    }
}
