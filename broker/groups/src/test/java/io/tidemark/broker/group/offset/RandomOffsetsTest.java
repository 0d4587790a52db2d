package io.tidemark.broker.group.offset;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.group.state.GroupsState;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/**
 * Random commits, deletions, membership changes and delays, with a log that is slow or refuses, compared with maps of
 * the acknowledged offsets.
 */
class RandomOffsetsTest {
    private static final int SEEDS = 60;
    private static final int STEPS = 400;
    private static final int GROUPS = 4;

    private record Key(String group, TopicPartition partition) {}

    private record Known(long offset, long atMs) {}

    private static final class History {
        final SeededRandomness random;
        final OffsetsFixture offsets = new OffsetsFixture();
        final Map<Key, Known> acknowledged = new HashMap<>();
        /** The tombstone is appended, but may not be committed yet. */
        final Set<Key> expired = new HashSet<>();
        final Map<String, Long> emptySinceMs = new HashMap<>();
        final Map<String, Integer> happened;
        long nextOffset = 1;

        History(long seed, Map<String, Integer> happened) {
            this.random = new SeededRandomness(seed);
            this.happened = happened;
        }

        void step() {
            String group = "g" + random.nextInt(GROUPS);
            switch (random.nextInt(12)) {
                case 0 -> offsets.runtime
                        .step(step -> offsets.members.join(group, step, "t0"));
                case 1 -> leave(group);
                case 2 -> deleteGroup(group);
                case 3 -> delete(group, partition());
                case 4 -> offsets.runtime.passMs(random.nextLong(OffsetsFixture.RETENTION_MS / 3));
                case 5 -> offsets.runtime.log(Log.WAITS);
                case 6 -> offsets.commitAtOnce();
                case 7 -> offsets.runtime.commitOne();
                case 8 -> offsets.runtime.refuseWith(Errors.COORDINATOR_NOT_AVAILABLE);
                default -> commit(group, partition());
            }
        }

        private TopicPartition partition() {
            return new TopicPartition("t" + random.nextInt(2), random.nextInt(2));
        }

        private void leave(String group) {
            if (!offsets.members.isInUse(group))
                return;
            offsets.runtime.step(step -> offsets.members.leave(group, step));
            // Without the record the group does not count as empty.
            if (offsets.runtime.log() != Log.REFUSES)
                emptySinceMs.put(group, offsets.runtime.nowMs());
        }

        private void commit(String group, TopicPartition partition) {
            Known committed = new Known(nextOffset++, offsets.runtime.nowMs());
            OffsetCommitRequestData request = OffsetsFixture.commitOf(group, partition.topic(),
                    partition.partition(), committed.offset());
            if (offsets.members.isInUse(group))
                request.setMemberId(FakeMembers.MEMBER);
            offsets.runtime.step(step -> offsets.offsets.commits().commit(request,
                    response -> onCommitted(new Key(group, partition), committed, response),
                    step));
        }

        private void onCommitted(Key key, Known committed, OffsetCommitResponseData response) {
            Errors error = OffsetsFixture.errors(response).getFirst();
            happened.merge("commit " + error, 1, Integer::sum);
            if (error == Errors.NONE) {
                acknowledged.put(key, committed);
                expired.remove(key);
            }
        }

        private void deleteGroup(String group) {
            offsets.runtime.step(step -> offsets.offsets.deletions().deleteGroup(group, error -> {
                happened.merge("delete group " + error, 1, Integer::sum);
                if (error == Errors.NONE)
                    acknowledged.keySet().removeIf(key -> key.group().equals(group));
            }, step));
        }

        private void delete(String group, TopicPartition partition) {
            boolean isRead = offsets.members.isInUse(group)
                    && offsets.members.isSubscribed(group, partition.topic());
            List<Errors> errors = new ArrayList<>();
            if (offsets.runtime.log() == Log.WAITS)
                offsets.commitAtOnce();
            offsets.delete(group, partition.topic(), partition.partition())
                    .forEach(response -> errors.add(Errors.forCode(response.errorCode())));
            happened.merge("delete " + errors.getFirst(), 1, Integer::sum);
            if (errors.getFirst() == Errors.NONE && !isRead)
                acknowledged.remove(new Key(group, partition));
        }

        /** Exactly the acknowledged offsets must exist, except that expired ones may be missing. */
        void check(String where) {
            for (int group = 0; group < GROUPS; group++)
                for (int topic = 0; topic < 2; topic++)
                    for (int partition = 0; partition < 2; partition++)
                        check(where, new Key("g" + group, new TopicPartition("t" + topic, partition)));
        }

        void checkLog(String where) {
            GroupsState read = offsets.runtime.survivors(0);
            offsets.runtime.step(step -> {
                assertThat(read.groupIds()).as(where).isEqualTo(step.committed().groupIds());
                for (String group : read.groupIds()) {
                    assertThat(read.offsets(group)).as(where)
                            .isEqualTo(step.committed().offsets(group));
                    assertThat(read.group(group)).as(where)
                            .isEqualTo(step.committed().group(group));
                }
            });
        }

        private void check(String where, Key key) {
            long offset = offsets.offset(key.group(), key.partition().topic(), key.partition().partition());
            Known known = acknowledged.get(key);
            if (known != null && mayExpire(key, known)
                    && !offsets.runtime.newest().offsets(key.group()).containsKey(key.partition()))
                expired.add(key);
            if (known == null)
                assertThat(offset).as("%s %s", where, key).isEqualTo(-1);
            else if (offset == -1 && expired.remove(key)) {
                acknowledged.remove(key);
                happened.merge("expired", 1, Integer::sum);
            } else
                assertThat(offset).as("%s %s", where, key).isEqualTo(known.offset());
        }

        private boolean mayExpire(Key key, Known known) {
            boolean isInUse = offsets.members.isInUse(key.group());
            long sinceMs = isInUse ? known.atMs()
                    : Math.max(known.atMs(), emptySinceMs.getOrDefault(key.group(), 0L));
            return offsets.runtime.nowMs() - sinceMs >= OffsetsFixture.RETENTION_MS
                    && !(isInUse && offsets.members.isSubscribed(key.group(), key.partition().topic()));
        }
    }

    @Test
    void exactlyTheAcknowledgedOffsetsExist() {
        Map<String, Integer> happened = new TreeMap<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            History history = new History(seed, happened);
            for (int i = 0; i < STEPS; i++) {
                history.step();
                history.check("seed " + seed + " step " + i);
            }
            history.checkLog("seed " + seed);
        }
        assertThat(happened).containsKeys("commit NONE", "commit COORDINATOR_NOT_AVAILABLE", "delete NONE",
                "delete group NONE", "delete group NON_EMPTY_GROUP", "delete group GROUP_ID_NOT_FOUND",
                "expired");
    }
}
