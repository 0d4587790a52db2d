package io.tidemark.broker.mirror.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MirrorChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.MirrorAlteration;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorRecopy;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Teams move one by one, while the source, its link, the controller and the coordinator fail or are late. */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
class SyncSimulationTest {
    private static final int SEEDS = 60;

    @Test
    void whatHasMovedStaysAndTheRestFollowsTheSource() {
        Set<Move> moves = EnumSet.noneOf(Move.class);
        int seeds = Seeds.forEach(SEEDS, 5_000, seed -> moves.addAll(new Migration(seed).run()));
        if (seeds >= SEEDS)
            assertThat(moves).containsExactly(Move.values());
    }

    @Test
    void sameSeedGivesSameHistory() {
        Migration one = new Migration(1);
        Migration again = new Migration(1);
        assertThat(again.run()).isEqualTo(one.run());
        assertThat(again.world.scheduler.fingerprint()).isEqualTo(one.world.scheduler.fingerprint());
    }

    private enum Move {
        PROMOTION, DELETION, NEW_TOPIC_OF_MOVED_NAME, RECOPY, COMMIT_ON_COPY, COMMIT_ON_PROMOTED, PAUSE
    }

    private record GroupTopic(String group, String topic) {}

    private static final class Migration {
        private static final List<String> GROUPS = List.of("stays", "moves", "excluded");
        private static final int TOPICS = 5;
        private static final int FAULTY_MS = 120_000;

        /** Longer than a timeout, a late change and a round. */
        private static final int CONVERGE_MS = 50_000;

        private final SyncWorld world;
        private final ModelSource source;
        private final SeededRandomness random;
        private final Set<Move> moves = EnumSet.noneOf(Move.class);

        /** The promoted names, and whether each had an ACL at its promotion. */
        private final Map<String, Boolean> promoted = new TreeMap<>();

        /** What clients have committed here, and must find again. */
        private final Map<GroupTopic, Long> commits = new HashMap<>();

        Migration(long seed) {
            world = new SyncWorld(seed);
            source = world.source;
            random = world.random.fork("migration");
            world.afterEachChange = this::check;
        }

        Set<Move> run() {
            source.isFaulty = true;
            for (int i = 0; i < 150; i++)
                world.later(FAULTY_MS, this::act);
            world.runFor(FAULTY_MS);
            source.isFaulty = false;
            setPaused(false);
            world.runFor(CONVERGE_MS);
            assertThat(world.worker.describe().getSynchronizedAgoMs()).isBetween(1L, 6_000L);
            source.topics.keySet().stream().filter(each -> !promoted.containsKey(each))
                    .forEach(this::requireCopied);
            return moves;
        }

        private void act() {
            String topic = "t" + random.nextInt(TOPICS);
            if (!source.topics.containsKey(topic))
                source.create(topic).replicas = 1 + random.nextInt(SyncWorld.BROKERS);
            else if (random.oneIn(2))
                changeSource(topic);
            else if (isSettledHere(topic))
                changeHere(topic);
        }

        /** Clients and commands act once the broker has the metadata. */
        private boolean isSettledHere(String topic) {
            return world.images.get().mirrors().equals(world.image.mirrors())
                    && Objects.equals(world.images.get().topics().topic(topic),
                            world.image.topics().topic(topic));
        }

        private void changeSource(String topic) {
            String group = GROUPS.get(random.nextInt(GROUPS.size()));
            switch (random.nextInt(6)) {
                case 0 -> source.topic(topic).partitions++;
                case 1 -> source.topic(topic).retentionMs++;
                case 2 -> {
                    if (!source.denied.remove(topic))
                        source.denied.add(topic);
                }
                default -> source.commit(group, topic, random.nextInt(500));
            }
        }

        private void changeHere(String topic) {
            TopicImage own = world.image.topics().topic(topic);
            switch (random.nextInt(9)) {
                case 0 -> setPaused(random.oneIn(4));
                case 1 -> world.reloadCoordinator();
                case 2 -> recopy(topic, own);
                case 3, 4 -> move(topic, own);
                default -> {
                    if (own != null)
                        commit(topic);
                }
            }
        }

        private void setPaused(boolean isPaused) {
            world.change(MirrorChange.newBuilder()
                    .setAlter(MirrorAlteration.newBuilder().addFields(MirrorChanged.PAUSED_FIELD_NUMBER)
                            .setDefinition(MirrorChanged.newBuilder().setPaused(isPaused))));
            if (isPaused)
                moves.add(Move.PAUSE);
        }

        private void move(String topic, @Nullable TopicImage own) {
            if (own != null && !promoted.containsKey(topic)) {
                if (random.oneIn(2) && world.promote(topic)) {
                    promoted.put(topic, world.denied().contains(topic));
                    moves.add(Move.PROMOTION);
                }
            } else if (own != null) {
                commits.keySet().removeIf(each -> each.topic().equals(topic));
                world.delete(topic);
                moves.add(Move.DELETION);
            } else if (promoted.containsKey(topic)) {
                world.createHere(topic);
                moves.add(Move.NEW_TOPIC_OF_MOVED_NAME);
            }
        }

        private void recopy(String topic, @Nullable TopicImage own) {
            MirrorRecopy.Builder recopy = own == null ? MirrorRecopy.newBuilder().addMovedTopics(topic)
                    : MirrorRecopy.newBuilder().addTopicIds(UuidValues.of(own.id()));
            world.afterEachChange = () -> {};
            if (world.change(MirrorChange.newBuilder().setRecopy(recopy)).getErrorCode() == 0) {
                assertThat(own == null || !promoted.containsKey(topic)).as("a writable topic was deleted")
                        .isTrue();
                promoted.remove(topic);
                commits.keySet().removeIf(each -> each.topic().equals(topic));
                moves.add(Move.RECOPY);
            }
            world.afterEachChange = this::check;
        }

        /** The group is further here than it ever gets at the source. */
        private void commit(String topic) {
            GroupTopic key = new GroupTopic(random.oneIn(3) ? "excluded" : "moves", topic);
            long offset = 500L + random.nextInt(500);
            world.commit(key.group(), topic, offset);
            commits.put(key, offset);
            moves.add(promoted.containsKey(topic) ? Move.COMMIT_ON_PROMOTED : Move.COMMIT_ON_COPY);
        }

        private void check() {
            promoted.forEach((topic, hadAcl) -> {
                TopicImage own = world.image.topics().topic(topic);
                assertThat(own != null && world.image.mirrors().isReadOnly(own.id()))
                        .as(topic + " is copied again").isFalse();
                assertThat(world.denied().contains(topic)).as("the ACL of the promoted " + topic)
                        .isEqualTo(hadAcl);
            });
            commits.forEach((key, offset) -> assertThat(world.offset(key.group(), key.topic()))
                    .as(key.toString()).isEqualTo(offset));
        }

        private void requireCopied(String name) {
            ModelSource.ModelTopic original = source.topic(name);
            assertThat(world.topic(name).partitions().size()).isEqualTo(original.partitions);
            assertThat(world.topic(name).partitions().get(0).replicas().size()).isEqualTo(original.replicas);
            assertThat(world.image.configs().of(ConfigResource.topic(name)).value("retention.ms"))
                    .isEqualTo("" + original.retentionMs);
            assertThat(world.denied().contains(name)).as("the ACL of " + name)
                    .isEqualTo(source.denied.contains(name));
            for (String group : GROUPS) {
                long atSource = group.equals("excluded") ? -1 : source.offsets.getOrDefault(group, Map.of())
                        .getOrDefault(new TopicPartition(name, 0), -1L);
                assertThat(world.offset(group, name)).as(group + " in " + name)
                        .isEqualTo(commits.getOrDefault(new GroupTopic(group, name), atSource));
            }
        }
    }
}
