package io.tidemark.common.admin.redrive;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.tidemark.common.id.RedriveGroup;
import io.tidemark.common.text.TypedKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters of a partition that are handled, as they are committed: as an offset, with the rest compressed in its
 * metadata.
 *
 * @param offsets each of them, or as many as there is room for
 * @param passes have the others
 */
record HandledLetters(HandledOffsets offsets, List<RedrivePass> passes) {
    /** Begins metadata that has only offsets; releases without passes read it, too. */
    private static final String OFFSETS = RedriveGroup.MARK + ":";

    private static final String PASSES = RedriveGroup.MARK + "-by-filter:";

    /** The bound on decompressed metadata, which anybody can write who may commit offsets of the group. */
    private static final int MAX_BYTES = 16 << 20;
    /** How a pass has compared keys. It has not handled the letters that only a wider comparison selects. */
    private static final int NO_KEY = 0;
    private static final int EXACT_KEY = 1;
    private static final int KEY_AS_SHOWN = 2;

    HandledLetters {
        passes = List.copyOf(passes);
    }

    /** Creates it with all letters before an offset handled. */
    static HandledLetters before(long offset) {
        return new HandledLetters(new HandledOffsets(offset), List.of());
    }

    // ---- writing

    /** The metadata is never empty, since the brokers recognize the progress by it. */
    OffsetAndMetadata toCommit() {
        List<RedrivePass> needed = passes.stream().filter(each -> each.to() > offsets.next()).toList();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DeflaterOutputStream compressed = new DeflaterOutputStream(bytes)) {
            CodedOutputStream out = CodedOutputStream.newInstance(compressed);
            if (!needed.isEmpty())
                write(needed, out);
            offsets.write(out);
            out.flush();
        } catch (IOException e) {
            throw new IllegalStateException("a buffer in memory has no limit", e);
        }
        return new OffsetAndMetadata(offsets.next(), (needed.isEmpty() ? OFFSETS : PASSES)
                + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray()));
    }

    private static void write(List<RedrivePass> passes, CodedOutputStream out) throws IOException {
        out.writeUInt32NoTag(passes.size());
        for (RedrivePass each : passes) {
            out.writeUInt64NoTag(each.from());
            out.writeUInt64NoTag(each.to());
            out.writeUInt32NoTag(each.filter().topics().size());
            for (String topic : each.filter().topics())
                out.writeStringNoTag(topic);
            write(each.filter().reason(), out);
            writeKey(each.filter(), out);
            out.writeUInt32NoTag(each.origins().partitions().size());
            for (Map.Entry<String, Integer> origin : new TreeMap<>(each.origins().partitions()).entrySet()) {
                out.writeStringNoTag(origin.getKey());
                out.writeUInt32NoTag(origin.getValue());
            }
        }
    }

    private static void writeKey(LetterFilter filter, CodedOutputStream out) throws IOException {
        TypedKey key = filter.key();
        out.writeUInt32NoTag(key == null ? NO_KEY : filter.isKeyExact() ? EXACT_KEY : KEY_AS_SHOWN);
        if (key != null)
            out.writeStringNoTag(key.text());
    }

    private static void write(@Nullable String text, CodedOutputStream out) throws IOException {
        out.writeBoolNoTag(text != null);
        if (text != null)
            out.writeStringNoTag(text);
    }

    // ---- reading

    /** Reads the committed form; throws {@link IllegalArgumentException} if the metadata is of another program. */
    static HandledLetters of(OffsetAndMetadata committed) {
        String metadata = committed.metadata();
        if (metadata.isEmpty())
            return before(committed.offset());
        boolean hasPasses = metadata.startsWith(PASSES);
        if (!hasPasses && !metadata.startsWith(OFFSETS))
            throw new IllegalArgumentException("not by this command");
        byte[] compressed = Base64.getUrlDecoder()
                .decode(metadata.substring((hasPasses ? PASSES : OFFSETS).length()));
        try (InflaterInputStream bytes = new InflaterInputStream(new ByteArrayInputStream(compressed))) {
            CodedInputStream in = CodedInputStream.newInstance(bytes.readNBytes(MAX_BYTES));
            List<RedrivePass> passes = hasPasses ? readPasses(in) : List.of();
            return new HandledLetters(HandledOffsets.read(committed.offset(), in), passes);
        } catch (IOException | ArithmeticException e) {
            throw new IllegalArgumentException("damaged", e);
        }
    }

    private static List<RedrivePass> readPasses(CodedInputStream in) throws IOException {
        List<RedrivePass> passes = new ArrayList<>();
        for (int left = in.readUInt32(); left > 0; left--) {
            long from = in.readUInt64();
            long to = in.readUInt64();
            Set<String> topics = new LinkedHashSet<>();
            for (int more = in.readUInt32(); more > 0; more--)
                topics.add(in.readString());
            String reason = readText(in);
            int keyKind = in.readUInt32();
            LetterFilter filter = new LetterFilter(topics, reason,
                    keyKind == NO_KEY ? null : new TypedKey(in.readString()), keyKind == EXACT_KEY);
            Map<String, Integer> origins = new TreeMap<>();
            for (int more = in.readUInt32(); more > 0; more--)
                origins.put(in.readString(), in.readUInt32());
            passes.add(new RedrivePass(from, to, filter, new OriginTopics(origins)));
        }
        return passes;
    }

    private static @Nullable String readText(CodedInputStream in) throws IOException {
        return in.readBool() ? in.readString() : null;
    }
}
