package io.tidemark.testing.cluster.liveness;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.Record;

/**
 * Passes the records of Kafka's metadata log to a tally. A record has three varints (the frame's version, the type and
 * its version), and then its fields in the flexible encoding.
 */
final class KafkaChanges implements Consumer<Record> {
    private static final int PARTITION = 3;
    private static final int PARTITION_CHANGE = 5;
    private static final int FENCE_BROKER = 7;
    private static final int UNFENCE_BROKER = 8;
    private static final int BROKER_CHANGE = 17;
    private static final int ISR_TAG = 0;
    private static final int LEADER_TAG = 1;
    private static final int REPLICAS_TAG = 2;
    private static final int FENCED_TAG = 0;

    private final DisruptionTally tally;

    KafkaChanges(DisruptionTally tally) {
        this.tally = tally;
    }

    @Override
    public void accept(Record record) {
        ByteBufferAccessor in = new ByteBufferAccessor(record.value());
        in.readUnsignedVarint();
        int type = in.readUnsignedVarint();
        in.readUnsignedVarint();
        switch (type) {
            case PARTITION -> created(in);
            case PARTITION_CHANGE -> changed(in);
            case FENCE_BROKER, UNFENCE_BROKER -> tally.setFenced(in.readInt(), type == FENCE_BROKER);
            case BROKER_CHANGE -> brokerChanged(in);
            default -> {
                // No other type changes an ISR or a leader, or fences a broker.
            }
        }
    }

    private void created(ByteBufferAccessor in) {
        DisruptionTally.Key key = key(in);
        List<Integer> replicas = brokers(in);
        List<Integer> isr = brokers(in);
        brokers(in); // removing replicas
        brokers(in); // adding replicas
        tally.created(key, replicas, isr, in.readInt());
    }

    private void changed(ByteBufferAccessor in) {
        DisruptionTally.Key key = key(in);
        Map<Integer, ByteBufferAccessor> tags = tags(in);
        ByteBufferAccessor replicas = tags.get(REPLICAS_TAG);
        ByteBufferAccessor isr = tags.get(ISR_TAG);
        ByteBufferAccessor leader = tags.get(LEADER_TAG);
        tally.changed(key, new DisruptionTally.Fields(replicas == null ? null : brokers(replicas),
                isr == null ? null : brokers(isr), leader == null ? null : leader.readInt()));
    }

    private void brokerChanged(ByteBufferAccessor in) {
        int broker = in.readInt();
        in.readLong(); // its epoch
        ByteBufferAccessor fenced = tags(in).get(FENCED_TAG);
        if (fenced != null)
            tally.setFenced(broker, fenced.readByte() > 0);
    }

    private static DisruptionTally.Key key(ByteBufferAccessor in) {
        int partition = in.readInt();
        return new DisruptionTally.Key(in.readUuid(), partition);
    }

    private static List<Integer> brokers(ByteBufferAccessor in) {
        return Stream.generate(in::readInt).limit(in.readUnsignedVarint() - 1L).toList();
    }

    private static Map<Integer, ByteBufferAccessor> tags(ByteBufferAccessor in) {
        Map<Integer, ByteBufferAccessor> tags = new HashMap<>();
        for (int left = in.readUnsignedVarint(); left > 0; left--)
            tags.put(in.readUnsignedVarint(),
                    new ByteBufferAccessor(in.readByteBuffer(in.readUnsignedVarint())));
        return tags;
    }
}
