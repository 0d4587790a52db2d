package io.tidemark.broker.backup.store;

import com.google.protobuf.MessageLite;
import io.tidemark.common.port.Randomness;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Writes the blocks of one point into new objects. It returns their addresses at once; they are valid after
 * {@link #flush}. Used by one thread.
 */
public final class BlockWriter {
    /** An object is complete once it has this size. */
    public static final int OBJECT_BYTES = 4 << 20;

    /** The same for a block of messages. */
    static final int MESSAGE_BLOCK_BYTES = 256 << 10;

    private final class OpenObject {
        private final long id = randomness.nextLong();
        private final List<ByteBuffer> parts = new ArrayList<>();
        private int size;

        BlockAddress add(BlockKind kind, List<ByteBuffer> payload) {
            ByteBuffer header = kind.header(payload);
            BlockAddress address = BlockAddress.newBuilder().setPoint(point.number()).setObject(id)
                    .setPosition(size)
                    .setLength(JoinedContent.sizeOf(payload)).setCrc32C(BlockKind.checksumOf(header)).build();
            parts.add(header);
            parts.addAll(payload);
            size += BlockKind.HEADER_BYTES + address.getLength();
            return address;
        }

        void upload() throws IOException {
            uploadedBytes += size;
            uploads.add(size, () -> {
                store.put(BlockReader.objectName(point.history(), point.number(), id),
                        new JoinedContent(parts));
                return true;
            }, _ -> {});
        }
    }

    private final ObjectStore store;
    private final PointName point;
    private final TransferWindow uploads;
    private final Randomness randomness;
    private OpenObject pack;
    private long uploadedBytes;

    public BlockWriter(ObjectStore store, PointName point, TransferWindow uploads, Randomness randomness) {
        this.store = store;
        this.point = point;
        this.uploads = uploads;
        this.randomness = randomness;
        pack = new OpenObject();
    }

    /** Gives a block an object of its own, which can be deleted as soon as this block is not needed. */
    public BlockAddress seal(BlockKind kind, List<ByteBuffer> payload) throws IOException {
        OpenObject object = new OpenObject();
        BlockAddress address = object.add(kind, payload);
        object.upload();
        return address;
    }

    /** Adds a block to an object that it shares with others, which saves requests. */
    public BlockAddress pack(BlockKind kind, List<ByteBuffer> payload) throws IOException {
        BlockAddress address = pack.add(kind, payload);
        if (pack.size >= OBJECT_BYTES)
            closePack();
        return address;
    }

    /** Packs messages into as many blocks as they need. */
    public List<BlockAddress> packAll(BlockKind kind, Iterator<? extends MessageLite> messages)
            throws IOException {
        List<BlockAddress> blocks = new ArrayList<>();
        while (messages.hasNext())
            blocks.add(pack(kind, encode(messages, MESSAGE_BLOCK_BYTES)));
        return blocks;
    }

    /** Returns the payload of one block with all these messages. */
    public static List<ByteBuffer> encode(List<? extends MessageLite> messages) throws IOException {
        return encode(messages.iterator(), Integer.MAX_VALUE);
    }

    private static List<ByteBuffer> encode(Iterator<? extends MessageLite> messages, int enoughBytes)
            throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        while (messages.hasNext() && out.size() < enoughBytes)
            messages.next().writeDelimitedTo(out);
        return List.of(ByteBuffer.wrap(out.toByteArray()));
    }

    /** Runs a task once the blocks that were sealed so far are stored. */
    public void whenStored(Runnable task) throws IOException {
        uploads.afterAll(task);
    }

    /** Returns once all blocks are stored. Later ones begin a new object. */
    public void flush() throws IOException {
        closePack();
        uploads.drain();
    }

    private void closePack() throws IOException {
        if (pack.size > 0)
            pack.upload();
        pack = new OpenObject();
    }

    public long uploadedBytes() {
        return uploadedBytes;
    }
}
