package io.tidemark.broker.search;

import io.tidemark.common.schema.SchemaIdFormat;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.status.ScanHeader;
import io.tidemark.common.status.ScanMatch;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.wire.ScheduleHeaders;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.CompressionHeaderCheck;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SnappyLibrary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Points at one record of a batch after the other, without allocating anything for it. */
final class RecordCursor {
    private static final int MAX_HEADERS = 10_000;
    private static final int MAX_PREVIEW_HEADERS = 20;
    static final byte[] KEY_SCHEMA = SchemaIdFormat.KEY_HEADER.getBytes(StandardCharsets.UTF_8);
    static final byte[] VALUE_SCHEMA = SchemaIdFormat.VALUE_HEADER.getBytes(StandardCharsets.UTF_8);
    /** The headers that decide which key and value a list shows, so a preview must not lose them. */
    private static final List<byte[]> ESSENTIAL_HEADERS = List.of(KEY_SCHEMA, VALUE_SCHEMA,
            ScheduleHeaders.TARGET_KEY.getBytes(StandardCharsets.UTF_8));

    private final int maxBytes;
    private final BufferSupplier buffers = BufferSupplier.create();
    private final FieldSlice key = new FieldSlice();
    private final FieldSlice value = new FieldSlice();
    /** Name and value in turns. Those beyond {@link #headerCount} are kept for later records. */
    private final List<FieldSlice> headers = new ArrayList<>();
    private RecordBatch batch = new RecordBatch();
    private ByteBuffer records = ByteBuffer.allocate(0);
    private int left;
    private long offset;
    private long timestampDelta;
    private int headerCount;

    RecordCursor(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Begins a batch, which must be on the heap. */
    void open(RecordBatch next) throws IOException {
        batch = next;
        left = next.recordCount();
        records = next.buffer().slice(next.position() + RecordBatch.HEADER_BYTES,
                next.sizeInBytes() - RecordBatch.HEADER_BYTES);
        try {
            if (left > 0 && next.codec() != CompressionType.NONE.id)
                decompress(CompressionType.forId(next.codec()));
        } catch (RuntimeException e) {
            throw new IOException("the batch cannot be decompressed", e);
        }
    }

    private void decompress(CompressionType codec) throws IOException {
        if (!CompressionHeaderCheck.isPlausible(codec, records))
            throw new IOException("the batch cannot be decompressed");
        BatchMemory.requireForCodec(batch);
        SnappyLibrary.requireFor(codec.id);
        try (InputStream in = Compression.of(codec).build().wrapForInput(records, RecordBatch.MAGIC,
                buffers)) {
            records = ByteBuffer.wrap(in.readNBytes(maxBytes));
            if (in.read() >= 0)
                throw new IOException("the batch decompresses to more than " + maxBytes + " bytes");
        }
    }

    boolean next() throws IOException {
        if (left-- <= 0)
            return false;
        try {
            ByteUtils.readVarint(records);
            records.get();
            timestampDelta = ByteUtils.readVarlong(records);
            offset = batch.baseOffset() + ByteUtils.readVarint(records);
            key.read(records);
            value.read(records);
            readHeaders();
            return true;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new IOException("a record is malformed", e);
        }
    }

    private void readHeaders() throws IOException {
        headerCount = ByteUtils.readVarint(records);
        if (headerCount < 0 || headerCount > MAX_HEADERS)
            throw new IOException("a record has more than " + MAX_HEADERS + " headers");
        for (int i = 0; i < 2 * headerCount; i++) {
            if (i == headers.size())
                headers.add(new FieldSlice());
            headers.get(i).read(records);
        }
    }

    long offset() {
        return offset;
    }

    long timestamp() {
        return batch.isLogAppendTime() ? batch.maxTimestamp() : batch.baseTimestamp() + timestampDelta;
    }

    FieldSlice key() {
        return key;
    }

    FieldSlice value() {
        return value;
    }

    int headerCount() {
        return headerCount;
    }

    FieldSlice headerName(int index) {
        return headers.get(2 * index);
    }

    FieldSlice headerValue(int index) {
        return headers.get(2 * index + 1);
    }

    /** Returns the index of the last header with a name; -1 if there is none. */
    int lastHeader(byte[] name) {
        int index = headerCount - 1;
        while (index >= 0 && !headerName(index).is(name))
            index--;
        return index;
    }

    /** Whether the key or the value seems to name a schema, by its first byte or in a header. */
    boolean namesSchema(FieldSlice part, byte[] headerOfSchema) {
        return part.startsWith(SchemaIdFormat.ID_MAGIC)
                || (part.length() >= 0 && lastHeader(headerOfSchema) >= 0);
    }

    /** Copies as much of the record as the request wants. */
    ScanMatch toMatch(ScanRequest request) {
        boolean isPreview = request.getPreviewBytes() > 0;
        int most = isPreview ? request.getPreviewBytes() : Integer.MAX_VALUE;
        boolean keepsDecodable = request.getKeepsDecodable();
        ScanMatch.Builder match = ScanMatch.newBuilder().setOffset(offset).setKeySize(key.length())
                .setValueSize(value.length()).setTimestamp(timestamp());
        key.copy(keepsDecodable && isDecodable(key, KEY_SCHEMA) ? key.length() : most)
                .ifPresent(match::setKey);
        value.copy(keepsDecodable && isDecodable(value, VALUE_SCHEMA) ? value.length() : most)
                .ifPresent(match::setValue);
        List<Integer> essential = isPreview ? ESSENTIAL_HEADERS.stream().map(this::lastHeader).toList()
                : List.of();
        for (int i = 0; i < headerCount; i++) {
            if (!isPreview || essential.contains(i))
                copyHeader(i, most, match.addHeadersBuilder());
            else if (i < MAX_PREVIEW_HEADERS)
                copyHeader(i, most / MAX_PREVIEW_HEADERS, match.addHeadersBuilder());
        }
        return match.build();
    }

    private boolean isDecodable(FieldSlice part, byte[] headerOfSchema) {
        return part.length() <= SchemaIdFormat.ID_PREFIX_BYTES + SchemaLimits.MAX_VALUE_CHARS_IN_NODE
                && namesSchema(part, headerOfSchema);
    }

    private void copyHeader(int index, int maxBytes, ScanHeader.Builder header) {
        headerName(index).copy(maxBytes).ifPresent(header::setName);
        headerValue(index).copy(maxBytes).ifPresent(header::setValue);
    }
}
