package io.tidemark.broker.backup.store;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.tidemark.replication.objectstore.ArchivedObjectException;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the blocks of one history. Each method throws a {@link DamagedObjectException} that names the object if that is
 * missing, archived, or has other bytes than were written. Safe on any thread.
 */
public record BlockReader(ObjectStore store, String history) {
    /** Its groups are the number of the point and the id of the object. */
    static final Pattern DATA_OBJECT = Pattern.compile("data/\\w+/(\\d{12})/([0-9a-f]{16})");

    /** Returns the blocks that a point names itself. */
    static List<BlockAddress> listsOf(RestorePoint point) {
        return Stream.of(point.getTopicsList(), point.getLogsList(), point.getOffsetsList(),
                point.getSettingsList(),
                point.getSecretsList()).flatMap(List::stream).toList();
    }

    static String folderOf(String history) {
        return "data/" + history + "/";
    }

    static String objectName(String history, long point, long object) {
        return String.format(Locale.ROOT, "%s%012d/%016x", folderOf(history), point, object);
    }

    public String objectOf(BlockAddress block) {
        return objectName(history, block.getPoint(), block.getObject());
    }

    /** Returns a block's payload. A mismatch counts as damage once a second download confirms it. */
    public ByteBuffer read(BlockKind kind, BlockAddress block) throws IOException {
        try {
            return download(kind, block);
        } catch (DamagedObjectException _) {
            return download(kind, block);
        }
    }

    private ByteBuffer download(BlockKind kind, BlockAddress block) throws IOException {
        String name = objectOf(block);
        ByteBuffer bytes = bytesOf(store, name, block.getPosition(),
                BlockKind.HEADER_BYTES + block.getLength());
        ByteBuffer payload = kind.payloadOf(bytes, name);
        if (BlockKind.checksumOf(bytes) != block.getCrc32C())
            throw BlockKind.damaged(name, "it has the content of another object");
        return payload;
    }

    /** Reads only the last byte of a block. */
    void requirePresent(BlockAddress block) throws IOException {
        long end = (long) block.getPosition() + BlockKind.HEADER_BYTES + block.getLength();
        if (!bytesOf(store, objectOf(block), end - 1, 1).hasRemaining())
            throw BlockKind.damaged(objectOf(block), "it is too short");
    }

    /** To a restore, an archived object is as lost as a missing one. */
    static ByteBuffer bytesOf(ObjectStore store, String object, long position, int length)
            throws IOException {
        try {
            return store.read(object, position, length).slice();
        } catch (NoSuchFileException _) {
            throw new DamagedObjectException("The object " + object + " is missing.");
        } catch (ArchivedObjectException e) {
            throw new DamagedObjectException(String.valueOf(e.getMessage()));
        }
    }

    /** Passes on the messages of some blocks, of which one is in memory at a time. */
    public <T> void forEach(BlockKind kind, List<BlockAddress> blocks, Parser<T> parser, BlockingSink<T> sink)
            throws IOException {
        for (BlockAddress block : blocks)
            for (T each : decode(read(kind, block), parser, objectOf(block)))
                sink.accept(each);
    }

    public <T> List<T> readAll(BlockKind kind, List<BlockAddress> blocks, Parser<T> parser)
            throws IOException {
        List<T> all = new ArrayList<>();
        forEach(kind, blocks, parser, all::add);
        return all;
    }

    public List<SavedTopic> topicsOf(RestorePoint point) throws IOException {
        List<SavedTopic> topics = readAll(BlockKind.TOPICS, point.getTopicsList(), SavedTopic.parser());
        if (!StoredValues.areDistinct(topics))
            throw BlockKind.damaged(objectOf(point.getTopics(0)), "a topic is listed twice");
        return topics;
    }

    public void forEachLog(RestorePointOrBuilder point, BlockingSink<SavedLog> sink) throws IOException {
        forEach(BlockKind.LOGS, point.getLogsList(), SavedLog.parser(), sink);
    }

    /** Returns the extents that a page lists, or else the extent itself. */
    public List<LogExtent> expand(LogExtent extent) throws IOException {
        if (extent.getLayout() != LogExtent.Layout.PAGE)
            return List.of(extent);
        List<LogExtent> listed = readAll(BlockKind.EXTENTS, List.of(extent.getBlock()), LogExtent.parser());
        if (!SavedRange.covers(listed, extent.getBaseOffset(), extent.getEndOffset()))
            throw BlockKind.damaged(objectOf(extent.getBlock()),
                    "it lists other offsets than the point expects");
        return listed;
    }

    static <T> List<T> decode(ByteBuffer payload, Parser<T> parser, String object) throws IOException {
        List<T> messages = new ArrayList<>();
        try {
            for (CodedInputStream in = CodedInputStream.newInstance(payload); !in.isAtEnd();)
                messages.add(parser.parseFrom(in.readBytes()));
        } catch (InvalidProtocolBufferException _) {
            throw BlockKind.damaged(object, "its content cannot be parsed");
        }
        if (!messages.stream().allMatch(StoredValues::areValid))
            throw BlockKind.damaged(object, "it has an invalid value");
        return messages;
    }
}
