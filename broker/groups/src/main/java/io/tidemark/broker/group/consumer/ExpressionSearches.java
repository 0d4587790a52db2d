package io.tidemark.broker.group.consumer;

import com.google.re2j.PatternSyntaxException;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.group.consumer.ConsumerTimer.Search;
import io.tidemark.broker.group.member.GroupRefusal;
import io.tidemark.broker.group.state.GroupKeys;
import io.tidemark.broker.group.state.GroupRecord;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.broker.group.state.ResolvedExpression;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.common.text.ClientPattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the topics that match the regular expressions of members, again after topics or ACLs have changed. A search goes on in slices, so that a cluster with
 * many topics does not keep the shard from its other work; the heartbeats that need its result wait for it.
 */
final class ExpressionSearches {
    /** The most names that are compared in one step; it takes some milliseconds. */
    static final int NAMES_PER_STEP = 10_000;

    /** The most work of one step, as names times the size of the expression. */
    static final int WORK_PER_STEP = 500_000;

    /** How long the result of a search that took several steps is used, although topics or ACLs have changed. */
    static final long MAX_AGE_MS = 10_000;

    /** How often a search checks for the answer of an authorizer that is a plug-in. */
    private static final long POLL_MS = 5;

    /**
     * The result of a search, and the metadata in which it was made.
     *
     * @param tookSteps whether the search took more than one step
     */
    private record Found(ResolvedExpression result, TopicsImage topics, AccessImage access, long atMs,
            boolean tookSteps) {
        @SuppressWarnings("ReferenceEquality") // An unchanged image is the same object.
        private boolean isCurrent(ClusterImage newest) {
            return topics.hasSameNames(newest.topics()) && access == newest.access();
        }
    }

    /** A search that has not ended. */
    private static final class Running {
        private final ClientPattern pattern;
        private final int namesPerStep;
        private final ClusterImage image;
        private final Function<List<String>, CompletableFuture<List<String>>> visible;
        private final Iterator<String> names;
        private final List<String> matches = new ArrayList<>();
        private final List<ConsumerHeartbeat> waiting = new ArrayList<>();
        /** The visible matches of the last step, until they are taken. */
        private @Nullable CompletableFuture<List<String>> asked;

        private Running(ClientPattern pattern, ClusterImage image,
                Function<List<String>, CompletableFuture<List<String>>> visible) {
            this.pattern = pattern;
            this.namesPerStep = Math.clamp(WORK_PER_STEP / pattern.size(), 1, NAMES_PER_STEP);
            this.image = image;
            this.visible = visible;
            this.names = image.topics().names().iterator();
        }

        /** Compares the next names; returns whether these were the last ones. */
        private boolean advance() {
            if (asked == null)
                asked = visible.apply(nextMatches());
            if (!asked.isDone())
                return false;
            matches.addAll(asked.join());
            asked = null;
            return !names.hasNext();
        }

        private List<String> nextMatches() {
            List<String> next = new ArrayList<>();
            for (int i = 0; i < namesPerStep && names.hasNext(); i++) {
                String name = names.next();
                if (pattern.matches(name))
                    next.add(name);
            }
            return next;
        }
    }

    private final MetadataCache metadata;
    private final int refreshIntervalMs;
    private final BiConsumer<ConsumerHeartbeat, CoordinatorStep<GroupsState, GroupRecord>> resume;
    private final Map<Search, Running> running = new HashMap<>();
    private final Map<Search, Found> found = new HashMap<>();

    /** @param resume handles a heartbeat whose search has ended */
    ExpressionSearches(MetadataCache metadata,
            BiConsumer<ConsumerHeartbeat, CoordinatorStep<GroupsState, GroupRecord>> resume) {
        this.metadata = metadata;
        this.resume = resume;
        refreshIntervalMs = metadata.settings().broker().file()
                .get(GroupKeys.GROUP_CONSUMER_REGEX_REFRESH_INTERVAL_MS);
    }

    /** Returns the topics that match; null if they must be searched first. */
    @Nullable
    ResolvedExpression result(Search search, long nowMs) {
        Found last = found.get(search);
        if (last == null)
            return null;
        // A search has the rights of one member, which may have left since.
        boolean isCurrent = last.isCurrent(metadata.get()) && nowMs - last.atMs() < refreshIntervalMs;
        boolean isRecent = last.tookSteps() && nowMs - last.atMs() < MAX_AGE_MS;
        return isCurrent || isRecent ? last.result() : null;
    }

    /** Searches, or joins a running search; the heartbeat goes on in the step in which it ends, perhaps this one. */
    void search(Search search, ConsumerHeartbeat heartbeat, CoordinatorStep<GroupsState, GroupRecord> step) {
        Running known = running.get(search);
        if (known != null) {
            known.waiting.add(heartbeat);
            return;
        }
        try {
            Running begun = new Running(ClientPattern.compile(search.expression()), metadata.get(),
                    heartbeat.visible());
            begun.waiting.add(heartbeat);
            running.put(search, begun);
        } catch (PatternSyntaxException e) {
            heartbeat.refuse(HeartbeatFields.invalidExpression(search.expression(), e.getDescription()));
        }
        advance(search, step);
    }

    /** Continues a search. */
    void advance(Search search, CoordinatorStep<GroupsState, GroupRecord> step) {
        Running current = running.get(search);
        if (current == null)
            return;
        try {
            if (!current.advance()) {
                step.setTimer(search, current.asked == null ? 0 : POLL_MS);
                return;
            }
        } catch (PatternSyntaxException | CompletionException e) {
            running.remove(search);
            GroupRefusal refusal = e instanceof PatternSyntaxException invalid
                    ? HeartbeatFields.invalidExpression(search.expression(), invalid.getDescription())
                    : new GroupRefusal(Errors.COORDINATOR_NOT_AVAILABLE,
                            "The authorizer has failed or timed out.");
            current.waiting.forEach(each -> each.refuse(refusal));
            return;
        }
        running.remove(search);
        ClusterImage image = current.image;
        found.put(search, new Found(new ResolvedExpression(current.matches, image.endOffset(), step.wallMs()),
                image.topics(), image.access(), step.nowMs(), image.topics().size() > current.namesPerStep));
        current.waiting.forEach(each -> resume.accept(each, step));
    }

    /** Forgets the result for an expression that no member uses any more. */
    void forget(Search search) {
        found.remove(search);
    }

    /** Fails all waiting heartbeats. */
    void end(Errors why) {
        running.values().forEach(
                each -> each.waiting.forEach(heartbeat -> heartbeat.refuse(new GroupRefusal(why, null))));
        running.clear();
    }
}
