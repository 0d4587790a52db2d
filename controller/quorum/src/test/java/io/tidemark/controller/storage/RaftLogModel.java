package io.tidemark.controller.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import io.tidemark.controller.storage.RaftLogModel.Pending.Append;
import io.tidemark.controller.storage.RaftLogModel.Pending.Nothing;
import io.tidemark.controller.storage.RaftLogModel.Pending.Prefix;
import io.tidemark.controller.storage.RaftLogModel.Pending.Reset;
import io.tidemark.controller.storage.RaftLogModel.Pending.Suffix;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A model of a raft log: the confirmed entries, and the possible results of a call that a crash has interrupted. */
final class RaftLogModel {
    /** The call that a crash may interrupt. */
    sealed interface Pending {
        record Nothing() implements Pending {}

        record Append(List<String> entries) implements Pending {}

        record Prefix(long firstIndexKept) implements Pending {}

        record Suffix(long lastIndexKept) implements Pending {}

        record Reset(long nextIndex) implements Pending {}
    }

    private final List<String> entries = new ArrayList<>();
    private long firstIndex = 1;
    private Pending pending = new Nothing();

    void begin(Pending call) {
        pending = call;
    }

    /** Called when the call has returned, and is complete. */
    void returned() {
        switch (pending) {
            case Nothing _ -> {
                // Nothing was called.
            }
            case Append append -> entries.addAll(append.entries());
            case Prefix prefix -> cutPrefix(prefix.firstIndexKept());
            case Suffix suffix -> cutSuffix(suffix.lastIndexKept());
            case Reset reset -> reset(reset.nextIndex());
        }
        pending = new Nothing();
    }

    private void cutPrefix(long firstIndexKept) {
        entries.subList(0, (int) (firstIndexKept - firstIndex)).clear();
        firstIndex = firstIndexKept;
    }

    private void cutSuffix(long lastIndexKept) {
        entries.subList((int) (lastIndexKept + 1 - firstIndex), entries.size()).clear();
    }

    private void reset(long nextIndex) {
        entries.clear();
        firstIndex = nextIndex;
    }

    /**
     * Compares the model with a log that was opened after a crash, and adopts the log's state where several are
     * possible.
     */
    void check(SegmentLogStorage storage, RaftLogHarness harness) {
        resolve(storage.getFirstLogIndex(), storage.getLastLogIndex());
        assertThat(storage.getFirstLogIndex()).as("first index").isEqualTo(firstIndex);
        assertThat(storage.getLastLogIndex()).as("last index").isEqualTo(lastIndex());
        List<Long> configurations = new ArrayList<>();
        for (long index = firstIndex; index <= lastIndex(); index++) {
            LogEntry entry = Objects.requireNonNull(storage.getEntry(index), "entry " + index);
            assertThat(RaftLogHarness.text(entry)).isEqualTo(entries.get((int) (index - firstIndex)));
            if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION)
                configurations.add(index);
        }
        assertThat(storage.getEntry(lastIndex() + 1)).isNull();
        for (long index : configurations)
            assertThat(harness.configurations().get(index).getId().getIndex()).isEqualTo(index);
    }

    /** Determines the result of the interrupted call. */
    private void resolve(long first, long last) {
        switch (pending) {
            case Nothing _ -> {
                // No call was interrupted.
            }
            case Append append -> {
                int more = Math.clamp(last - lastIndex(), 0, append.entries().size());
                entries.addAll(append.entries().subList(0, more));
            }
            case Prefix prefix -> {
                if (first == prefix.firstIndexKept())
                    cutPrefix(first);
            }
            case Suffix suffix -> {
                if (last >= suffix.lastIndexKept() && last < lastIndex())
                    cutSuffix(last);
            }
            case Reset reset -> {
                if (first == reset.nextIndex() && last == first - 1)
                    reset(first);
            }
        }
        pending = new Nothing();
    }

    long firstIndex() {
        return firstIndex;
    }

    long lastIndex() {
        return firstIndex + entries.size() - 1;
    }
}
