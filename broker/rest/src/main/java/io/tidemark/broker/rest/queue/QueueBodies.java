package io.tidemark.broker.rest.queue;

import io.tidemark.broker.rest.call.JsonBody;
import io.tidemark.broker.rest.read.ReadOptions;
import io.tidemark.broker.rest.read.ShownFormat;
import io.tidemark.broker.share.partition.AcknowledgeType;
import io.tidemark.broker.share.partition.ConsumerNote;
import java.util.List;
import java.util.OptionalInt;

/** Reads the bodies of the routes for queues. */
final class QueueBodies {
    /** So many fit into one request to a leader. */
    private static final int MAX_RECEIPTS = 1_000;

    record ReceiveRequest(String topic, ReadOptions options) {}

    record SettleBody(List<Receipt> receipts, ConsumerNote note) {}

    private QueueBodies() {}

    static ReceiveRequest receive(byte[] body) {
        return JsonBody.readOne(body, QueueBodies::receive);
    }

    private static ReceiveRequest receive(JsonBody json) {
        String topic = null;
        int maxRecords = 1;
        int maxBytes = ReadOptions.MAX_BYTES;
        int timeoutMs = ReadOptions.DEFAULT_TIMEOUT_MS;
        ShownFormat keys = ShownFormat.STRING;
        ShownFormat values = ShownFormat.STRING;
        while (json.nextField()) {
            switch (json.fieldName()) {
                case "topic" -> topic = json.text();
                case "max_records" -> maxRecords = json.number(1, ReadOptions.MAX_RECORDS);
                case "max_bytes" -> maxBytes = json.number(1, ReadOptions.MAX_BYTES);
                case "timeout" -> timeoutMs = json.number(0, ReadOptions.MAX_TIMEOUT_MS);
                case "key_format" -> keys = ShownFormat.parse("key_format", json.text());
                case "format" -> values = ShownFormat.parse("format", json.text());
                default ->
                    throw json.unknownField("topic, max_records, max_bytes, timeout, format and key_format");
            }
        }
        if (topic == null)
            throw json.invalid("needs a topic");
        return new ReceiveRequest(topic, new ReadOptions(maxRecords, maxBytes, timeoutMs, keys, values));
    }

    static SettleBody settle(byte[] body, String group, AcknowledgeType type) {
        return JsonBody.readOne(body, json -> {
            List<Receipt> receipts = null;
            OptionalInt delayMs = OptionalInt.empty();
            String reason = "";
            while (json.nextField()) {
                if (json.fieldName().equals("receipts") && receipts == null)
                    receipts = json.array(MAX_RECEIPTS, each -> Receipt.decode(each.text(), group)
                            .orElseThrow(() -> each.invalid("is not a receipt of this group")));
                else if (json.fieldName().equals("delay_ms") && type == AcknowledgeType.RELEASE)
                    delayMs = OptionalInt.of(json.number(0, Integer.MAX_VALUE));
                else if (json.fieldName().equals("reason") && type == AcknowledgeType.REJECT)
                    reason = json.text();
                else
                    throw json.invalid("is unexpected; the body has only one array 'receipts',"
                            + " with 'delay_ms' for a release or 'reason' for a rejection");
            }
            if (receipts == null)
                throw json.invalid("needs an array 'receipts'");
            return new SettleBody(receipts, new ConsumerNote(delayMs, reason));
        });
    }
}
