package io.tidemark.broker.backup.restore;

import com.google.protobuf.Parser;
import io.tidemark.broker.backup.job.JobQueue;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockingSink;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.common.port.IoSupplier;
import io.tidemark.replication.objectstore.ArchivedObjectException;
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the blocks of a point, and continues after those that are missing, damaged or archived. */
record IntactBlocks(BlockReader blocks) {
    /** Passes on the messages of the intact blocks, and returns a sentence for each other object. */
    <T> Set<String> forEach(BlockKind kind, List<BlockAddress> addresses, Parser<T> parser,
            BlockingSink<T> sink) throws IOException {
        Set<String> damage = new LinkedHashSet<>();
        for (BlockAddress address : addresses) {
            BlockContent<List<T>> read = BlockContent
                    .of(() -> blocks.readAll(kind, List.of(address), parser));
            read.damage().ifPresent(damage::add);
            for (T each : read.value().orElse(List.of()))
                sink.accept(each);
        }
        return damage;
    }

    Set<String> forEachLog(RestorePoint point, BlockingSink<SavedLog> sink) throws IOException {
        return forEach(BlockKind.LOGS, point.getLogsList(), SavedLog.parser(), sink);
    }

    /** Handles an extent, or the damage that keeps it from being read. */
    interface ExtentSink {
        /** Whether to download an extent, or to expand a page. */
        boolean wants(LogExtent extent);

        void accept(LogExtent extent, ByteBuffer batches) throws IOException;

        /** Handles an extent or a page that cannot be read. */
        void lose(LogExtent extent, String cause) throws IOException;
    }

    /** Starts the downloads of a log's extents; the window passes them to the sink in order. */
    void download(SavedLog log, TransferWindow downloads, ExtentSink sink) throws IOException {
        for (LogExtent listed : log.getExtentsList()) {
            if (!sink.wants(listed))
                continue;
            BlockContent<List<LogExtent>> page = BlockContent.of(() -> blocks.expand(listed));
            if (page.damage().isPresent())
                downloads.add(0, page.damage()::orElseThrow, cause -> sink.lose(listed, cause));
            for (LogExtent each : page.value().orElse(List.of())) {
                if (listed.getLayout() != LogExtent.Layout.PAGE || sink.wants(each))
                    download(each, downloads, sink);
            }
        }
    }

    private void download(LogExtent extent, TransferWindow downloads, ExtentSink sink) throws IOException {
        downloads.add(extent.getBlock().getLength(),
                () -> BlockContent.of(() -> blocks.read(BlockKind.BATCHES, extent.getBlock())), read -> {
                    if (read.value().isPresent())
                        sink.accept(extent, read.value().get());
                    else
                        sink.lose(extent, read.damage().orElseThrow());
                });
    }

    /** Has either a value or damage. A store that is away is no damage, and fails the read. */
    private record BlockContent<T>(Optional<T> value, Optional<String> damage) {
        static <T> BlockContent<T> of(IoSupplier<T> read) throws IOException {
            try {
                return new BlockContent<>(Optional.of(read.run()), Optional.empty());
            } catch (DamagedObjectException | ArchivedObjectException e) {
                return new BlockContent<>(Optional.empty(), Optional.of(JobQueue.describe(e)));
            }
        }
    }
}
