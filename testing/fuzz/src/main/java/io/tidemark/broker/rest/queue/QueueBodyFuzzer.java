package io.tidemark.broker.rest.queue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.read.ReadOptions;
import io.tidemark.broker.share.partition.AcknowledgeType;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/** The bodies of calls to queues, with their receipts: an accepted receipt has one spelling, and belongs to one group. */
public final class QueueBodyFuzzer implements FuzzTarget {
    private static final String GROUP = "billing";

    @Override
    public List<byte[]> validInputs() {
        String receipt = new Receipt(new Uuid(1, 2), 3, 4, -5).encode(GROUP);
        return List.of(
                FuzzInput.of(0,
                        "{\"topic\":\"t\",\"max_records\":5,\"timeout\":0,\"format\":\"json\"}"
                                .getBytes(UTF_8)),
                FuzzInput.of(1, ("{\"receipts\":[\"" + receipt + "\"]}").getBytes(UTF_8)),
                FuzzInput.of(1, "{\"receipts\":[],\"delay_ms\":5000}".getBytes(UTF_8)),
                FuzzInput.of(3, "{\"receipts\":[],\"reason\":\"no such \\u00e9\"}".getBytes(UTF_8)),
                FuzzInput.of(2, receipt.getBytes(UTF_8)));
    }

    @Override
    public boolean accepts(byte[] input) {
        FuzzInput in = new FuzzInput(input);
        try {
            switch (in.index(4)) {
                case 0 -> assertThat(QueueBodies.receive(in.rest()).options().maxRecords()).isBetween(1,
                        ReadOptions.MAX_RECORDS);
                case 1 -> checkSettle(in.rest(), AcknowledgeType.RELEASE);
                case 3 -> checkSettle(in.rest(), AcknowledgeType.REJECT);
                default -> {
                    return acceptsReceipt(new String(in.rest(), UTF_8));
                }
            }
            return true;
        } catch (RestError refused) {
            assertThat(refused.status()).isBetween(400, 422);
            return false;
        }
    }

    private static void checkSettle(byte[] input, AcknowledgeType type) {
        QueueBodies.SettleBody body = QueueBodies.settle(input, GROUP, type);
        assertThat(body.receipts()).allMatch(each -> each.offset() >= 0);
        assertThat(body.note().delayMs().orElse(0)).isNotNegative();
    }

    private static boolean acceptsReceipt(String text) {
        Optional<Receipt> receipt = Receipt.decode(text, GROUP);
        receipt.ifPresent(each -> {
            assertThat(each.encode(GROUP)).isEqualTo(text);
            assertThat(Receipt.decode(text, "shipping")).isEmpty();
        });
        return receipt.isPresent();
    }
}
