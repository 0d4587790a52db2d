package io.tidemark.broker.scheduler;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.Utils;

/** Builds and writes the records of schedules. */
final class Schedules {
    static final long NOW_MS = 1_700_000_000_000L;

    private Schedules() {}

    /** Returns headers from text such as {@code a=1 b}, in which {@code b} has no value. */
    static Header[] headers(String text) {
        return Stream.of(text.split(" ")).filter(each -> !each.isEmpty()).map(each -> each.split("=", 2))
                .map(each -> new RecordHeader(each[0], each.length == 1 ? null : Utils.utf8(each[1])))
                .toArray(Header[]::new);
    }

    static ScheduleRecord stored(String headers) {
        return new ScheduleRecord(7, NOW_MS, ByteBuffer.wrap(Utils.utf8("id")),
                ByteBuffer.wrap(Utils.utf8("value")),
                List.of(headers(headers)), 100, false);
    }

    /** Returns a schedule that is due in a day. */
    static SimpleRecord to(String target, String key, int valueBytes, String moreHeaders) {
        return new SimpleRecord(System.currentTimeMillis(), Utils.utf8(key), new byte[valueBytes],
                headers("scheduler-delay-ms=86400000 scheduler-target-topic=" + target + " " + moreHeaders));
    }

    static SimpleRecord to(String target, String key) {
        return to(target, key, 1, "");
    }

    /** Blocks the broker's I/O threads, and appends a record to "timers". Its write times out meanwhile. */
    static void appendWithoutReplay(TestBroker broker, Uuid timers, SimpleRecord record) throws Exception {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, record);
        broker.blockIo();
        broker.sendAndReceive(ApiKeys.PRODUCE, TestRequests.BY_ID_VERSION, TestRequests
                .produce(-1, TestRequests.to("timers", timers, TestRequests.part(0, batch)))
                .setTimeoutMs(1_000));
    }

    static WriterIdentity writer(String user, boolean isScramUser) {
        return new WriterIdentity(new KafkaPrincipal(KafkaPrincipal.USER_TYPE, user),
                InetAddress.getLoopbackAddress(), "PLAINTEXT", isScramUser, false);
    }

    static SimpleRecord tombstone(String key, String headers) {
        return new SimpleRecord(NOW_MS, Utils.utf8(key), null, headers(headers));
    }
}
