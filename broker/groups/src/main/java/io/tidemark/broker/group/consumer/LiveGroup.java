package io.tidemark.broker.group.consumer;

import io.tidemark.broker.group.member.MemberReports;
import io.tidemark.broker.group.state.PartitionSet;
import io.tidemark.broker.group.state.StoredConsumerGroup;
import io.tidemark.common.metadata.image.TopicsImage;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What the coordinator knows of a group with members besides the log and their sessions. */
final class LiveGroup {
    private final Set<String> rejoining = new HashSet<>();
    private final MemberReports<PartitionSet> reports = new MemberReports<>();
    private @Nullable SortedSet<String> topics;
    private @Nullable TopicsImage checked;

    /** Forgets a member whose session has ended. */
    void forget(String memberId) {
        rejoining.remove(memberId);
        reports.forget(memberId);
    }

    MemberReports<PartitionSet> reports() {
        return reports;
    }

    /** Notes that a member with the classic protocol must join again or sync; returns false if that is known. */
    boolean beginRejoin(String memberId) {
        return rejoining.add(memberId);
    }

    /** Notes that a member has joined again or synced; returns false if it did not have to. */
    boolean endRejoin(String memberId) {
        return rejoining.remove(memberId);
    }

    /** The names of the topics that members subscribe to; null if this coordinator has not read them yet. */
    @Nullable
    SortedSet<String> topics() {
        return topics;
    }

    void subscribe(SortedSet<String> newest) {
        topics = newest;
    }

    /** Forgets what was computed, since it is not in the log. */
    void forget() {
        topics = null;
        checked = null;
    }

    /** Whether a member subscribes to a topic; true also if that is not known yet. */
    boolean subscribes(String topic) {
        return topics == null || topics.contains(topic);
    }

    /** Returns the names of the topics that members of a group subscribe to. */
    static SortedSet<String> subscribed(StoredConsumerGroup group) {
        SortedSet<String> all = new TreeSet<>();
        group.members().values().forEach(each -> all.addAll(each.topics()));
        group.expressions().values().forEach(each -> all.addAll(each.topics()));
        return all;
    }

    /** Whether the group has been compared with just this metadata. */
    @SuppressWarnings("ReferenceEquality") // An unchanged image is the same object.
    boolean isChecked(TopicsImage newest) {
        return checked == newest;
    }

    void check(TopicsImage newest) {
        checked = newest;
    }
}
