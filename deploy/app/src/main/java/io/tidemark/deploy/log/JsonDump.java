package io.tidemark.deploy.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.tidemark.common.admin.records.RecordJson.HeaderJson;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.JsonLines.OmitNull;
import io.tidemark.common.config.ConfigRedactor;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.metadata.image.MirrorsImage;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.RecordCodec;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.inspect.MetadataEntrySink.EntryPosition;
import io.tidemark.controller.inspect.MetadataLogReplay.ReplayResult;
import io.tidemark.deploy.output.FindingJson;
import io.tidemark.deploy.output.InspectedText;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.LogRecord;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Dumps as JSON, one object a line; the field {@code type} names its type. */
record JsonDump(JsonLines json, DumpLimit limit) implements EventSink {
    /** A field with UUIDs as pairs of longs. */
    private static final String DIRECTORIES = "directories";

    private record Line(String type, String partition, @OmitNull @Nullable String file,
            @Inline Record fields) {}

    private record Time(long timestampMs, @Nullable String timestamp) {
        Time(long timestampMs) {
            this(timestampMs, InspectedText.isoIfPresent(timestampMs));
        }
    }

    @Override
    public void batch(Path file, int position, RecordBatch batch, boolean isIntact) {
        record Batch(long baseOffset, long lastOffset, int records, int bytes, int position, String codec,
                String timestampType, long baseTimestampMs, @Nullable String baseTimestamp,
                long maxTimestampMs, @Nullable String maxTimestamp, @Nullable Long producerId,
                @Nullable Short producerEpoch, @Nullable Integer baseSequence, @Nullable Integer lastSequence,
                int leaderEpoch, boolean transactional, boolean control, boolean crcOk) {}
        boolean hasSequence = batch.baseSequence() >= 0;
        line("batch", file,
                new Batch(batch.baseOffset(), batch.lastOffset(), batch.recordCount(), batch.sizeInBytes(),
                        position, InspectedText.codec(batch.codec()),
                        batch.isLogAppendTime() ? "LogAppendTime" : "CreateTime",
                        batch.baseTimestamp(), InspectedText.isoIfPresent(batch.baseTimestamp()),
                        batch.maxTimestamp(), InspectedText.isoIfPresent(batch.maxTimestamp()),
                        batch.hasProducerId() ? (Long) batch.producerId() : null,
                        batch.hasProducerId() ? (Short) batch.producerEpoch() : null,
                        hasSequence ? (Integer) batch.baseSequence() : null,
                        hasSequence ? (Integer) batch.lastSequence() : null,
                        batch.leaderEpoch(), batch.isTransactional(), batch.isControl(), isIntact));
        limit.batchShown();
    }

    @Override
    public void record(RecordBatch batch, LogRecord record) {
        record Content(long offset, @Inline Time time, @Nullable ByteBuffer key, @Nullable ByteBuffer value,
                List<HeaderJson> headers, boolean control) {}
        line("record", null, new Content(record.offset(), new Time(record.timestampMs()), record.key(),
                record.value(),
                record.headers().stream().map(each -> new HeaderJson(each.key(), each.value())).toList(),
                batch.isControl()));
        limit.recordShown();
    }

    @Override
    public void event(EntryPosition entryPosition, MetadataBatch batch, int index, ReplayResult replayResult,
            String words) {
        record Event(int epoch, long sequence, int index, int kindNumber, Optional<String> kind, String fate,
                @OmitNull @Nullable String why, String words,
                @OmitNull Optional<Map<String, Object>> event) {}
        MetadataRecord record = batch.getRecords(index);
        Optional<Message> event = record.getAllFields().values().stream().findFirst()
                .map(each -> each instanceof MirrorChanged mirror ? MirrorsImage.withoutSecrets(mirror)
                        : (Message) each);
        String fate = switch (replayResult) {
            case ReplayResult.Replayed _ -> "replayed";
            case ReplayResult.Ignored _ -> "ignored";
            case ReplayResult.Unknown _ -> "unknown";
            case ReplayResult.Contradicts _ -> "contradicts";
        };
        entry("event", entryPosition,
                new Event(batch.getEpoch(), batch.getSequence(), index, RecordCodec.kindNumber(record),
                        event.map(each -> each.getDescriptorForType().getName()), fate,
                        replayResult instanceof ReplayResult.Contradicts(String why) ? why : null, words,
                        event.map(JsonDump::fields)));
    }

    /**
     * Converts an event for JSON: its fields by their names in camel case, UUIDs in Kafka's notation. Unset fields and
     * empty lists are omitted; secrets and the contents of credentials are hidden; fields that this version does not
     * know are listed by their numbers.
     */
    private static Map<String, Object> fields(Message message) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean isSet = field.isRepeated() ? message.getRepeatedFieldCount(field) > 0
                    : !field.hasPresence() || message.hasField(field);
            if (isSet)
                fields.put(field.getJsonName(), value(field, message.getField(field), message));
        }
        if (!message.getUnknownFields().asMap().isEmpty())
            fields.put("unknownFields", message.getUnknownFields().asMap().keySet());
        return fields;
    }

    private static Object value(FieldDescriptor field, Object value, Message holder) {
        return switch (value) {
            case List<?> halves when field.getJsonName().equals(DIRECTORIES) -> uuids(halves);
            case List<?> values -> values.stream().map(each -> value(field, each, holder)).toList();
            case UuidValue id -> UuidValues.toUuid(id).toString();
            case Message message -> fields(message);
            case String text when holder instanceof ConfigEntry entry && entry.hasValue()
                    && field.getNumber() == ConfigEntry.VALUE_FIELD_NUMBER ->
                ConfigRedactor.redact(entry.getKey(), text);
            case EnumValueDescriptor constant -> constant.getName();
            case ByteString _ -> Secret.HIDDEN;
            default -> value;
        };
    }

    private static List<String> uuids(List<?> halves) {
        List<String> ids = new ArrayList<>(halves.size() / 2);
        for (int i = 0; i + 1 < halves.size(); i += 2)
            ids.add(new Uuid((Long) halves.get(i), (Long) halves.get(i + 1)).toString());
        return ids;
    }

    @Override
    public void raftEntry(EntryPosition entryPosition, String kind, String words) {
        record RaftEntry(String kind, String words) {}
        entry("raftEntry", entryPosition, new RaftEntry(kind, words));
    }

    private void entry(String type, EntryPosition position, Record fields) {
        record Entry(long offset, long term, @Inline Time time, @Inline Record fields) {}
        line(type, position.file(),
                new Entry(position.offset(), position.term(), new Time(position.timestampMs()), fields));
    }

    @Override
    public void offsetEntry(Path file, long offset, int position) {
        record OffsetEntry(long offset, int position) {}
        line("offsetEntry", file, new OffsetEntry(offset, position));
    }

    @Override
    public void timeEntry(Path file, long timestampMs, long offset) {
        record TimeEntry(@Inline Time time, long offset) {}
        line("timeEntry", file, new TimeEntry(new Time(timestampMs), offset));
    }

    @Override
    public void aborted(Path file, AbortedTransaction aborted) {
        record Aborted(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {}
        line("abortedTransaction", file, new Aborted(aborted.producerId(), aborted.firstOffset(),
                aborted.lastOffset(), aborted.lastStableOffset()));
    }

    @Override
    public void producer(Path file, ProducerState producer) {
        record Batch(int lastSequence, long lastOffset, int offsetDelta, @Inline Time time) {}
        record Producer(long producerId, int producerEpoch, int coordinatorEpoch, long lastTimestampMs,
                @Nullable String lastTimestamp, @Nullable Long transactionFirstOffset, List<Batch> batches) {}
        List<Batch> batches = IntStream.range(0, producer.batchCount())
                .mapToObj(i -> new Batch(producer.batchLastSequence(i), producer.batchLastOffset(i),
                        producer.batchOffsetDelta(i), new Time(producer.batchTimestampMs(i))))
                .toList();
        line("producer", file,
                new Producer(producer.producerId(), producer.producerEpoch(), producer.coordinatorEpoch(),
                        producer.lastTimestampMs(), InspectedText.isoIfPresent(producer.lastTimestampMs()),
                        producer.hasOpenTransaction() ? (Long) producer.transactionFirstOffset() : null,
                        batches));
    }

    @Override
    public void epoch(Path file, int leaderEpoch, long startOffset) {
        record Epoch(int leaderEpoch, long startOffset) {}
        line("leaderEpoch", file, new Epoch(leaderEpoch, startOffset));
    }

    @Override
    public void damage(Finding finding) {
        limit.damageFound();
        line("damage", null, FindingJson.of(finding));
    }

    @Override
    public void note(Finding finding) {
        line("note", null, FindingJson.of(finding));
    }

    @Override
    public boolean wantsMore() {
        return limit.wantsMore();
    }

    private void line(String type, @Nullable Path file, Record fields) {
        json.write(new Line(type, limit.partition(), file == null ? null : String.valueOf(file.getFileName()),
                fields));
    }
}
