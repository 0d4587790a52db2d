package io.tidemark.cli.brokers;

import io.tidemark.common.admin.plan.BrokerStorage;
import io.tidemark.common.admin.text.JsonLines.Inline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A broker in JSON. The sizes are null if it does not respond. */
record BrokerJson(int broker, String state, @Nullable String rack, @Nullable String address, int leaders,
        int replicas, int outOfSync, @Nullable Long bytes, OptionalLong usableBytes, boolean cordoned) {
    record Directory(String path, boolean failed, int replicas, long bytes, OptionalLong totalBytes,
            OptionalLong usableBytes) {}

    record WithDirectories(@Inline BrokerJson broker, List<Directory> directories) {}

    static BrokerJson of(BrokerSummary broker) {
        BrokerStorage storage = broker.storage();
        return new BrokerJson(broker.id(), broker.state().name().toLowerCase(Locale.ROOT), broker.rack(),
                broker.address(), broker.leaders(), broker.replicas(), broker.outOfSyncCount(),
                storage == null ? null : (Long) storage.bytes(),
                storage == null ? OptionalLong.empty() : storage.usableBytes(), broker.isCordoned());
    }

    static WithDirectories withDirectories(BrokerSummary broker) {
        List<Directory> directories = new ArrayList<>();
        BrokerStorage storage = broker.storage();
        if (storage != null)
            storage.directories()
                    .forEach((path,
                            each) -> directories.add(new Directory(path, each.error() != null,
                                    each.replicaInfos().size(), BrokerStorage.bytes(each), each.totalBytes(),
                                    each.usableBytes())));
        return new WithDirectories(of(broker), directories);
    }
}
