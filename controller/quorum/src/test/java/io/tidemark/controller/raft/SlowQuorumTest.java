package io.tidemark.controller.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.Voter;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.system.SystemClock;
import io.tidemark.controller.rpc.Await;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests JRaft itself on slow and frozen volumes and on slow links. A seed gives the delays, not the threads' order. */
@Tag(Campaign.PROCESSES)
class SlowQuorumTest {
    /** Longer than the timeout of a request and than the lease of a leader that has just started. */
    private static final int FREEZE_MS = 4_000;

    /** An election may take five terms, each with six fsyncs of up to a second. */
    private static final Duration ELECTION_PATIENCE = Duration.ofSeconds(90);

    private record Site(RaftMember member, ImpairedVolume volume, DelayingRelay relay) {
        TinyController controller() {
            return member.controller;
        }

        boolean has(String key) {
            return controller().image().configs().of(ConfigResource.CLUSTER_DEFAULT).values()
                    .containsKey(key);
        }
    }

    @TempDir
    Path root = Path.of("");

    private final List<Site> sites = new ArrayList<>();

    /** Starts a quorum on fast disks, and returns its leader once it is idle. */
    private Site start(int size) throws Exception {
        List<DelayingRelay> relays = new ArrayList<>();
        List<Voter> voters = new ArrayList<>();
        for (int id = 1; id <= size; id++) {
            relays.add(new DelayingRelay());
            voters.add(new Voter(id, "127.0.0.1", relays.getLast().port()));
        }
        Path directory = Files.createTempDirectory(root, "quorum");
        for (int i = 0; i < size; i++) {
            ImpairedVolume volume = new ImpairedVolume();
            RaftMember member = new RaftMember(directory.resolve("node-" + i), voters.get(i), voters,
                    ModelVoter.ELECTIONS, Long.MAX_VALUE, volume.disk, 0);
            relays.get(i).forwardTo(member.boundPort());
            sites.add(new Site(member, volume, relays.get(i)));
        }
        active().controller().propose(voters.stream().map(LeaderFailureDetectorTest::event).toList());
        Await.until("all know the voters",
                () -> sites.stream()
                        .allMatch(each -> each.controller().image().quorum().voters().size() == size));
        Site leader = active();
        // A follower may apply an entry that the others have committed before its own fsync has begun.
        long endOffset = leader.controller().image().endOffset();
        Await.until("the followers have stored all entries", () -> leader.member().node().members().progress()
                .stream().filter(each -> each.endOffset() >= endOffset).count() == size - 1);
        return leader;
    }

    private Site active() throws InterruptedException {
        Await.until("a controller is active", ELECTION_PATIENCE,
                () -> sites.stream().anyMatch(each -> each.controller().isActive()));
        return sites.stream().filter(each -> each.controller().isActive()).findFirst().orElseThrow();
    }

    private void kill(Site site) throws Exception {
        sites.remove(site);
        site.relay().close();
        site.member().cutOff();
    }

    private static void commit(Site leader, String key) throws InterruptedException {
        leader.controller().set(key, "value");
        Await.until(key + " is committed", () -> leader.has(key));
    }

    @AfterEach
    void stopAll() throws IOException {
        sites.forEach(each -> each.volume().heal());
        for (Site site : sites) {
            site.member().close();
            site.relay().close();
            site.member().faults.assertNothingBroken();
        }
        sites.clear();
    }

    /** Each volume has a speed of its own, so a candidate cannot tell that of a voter from its own. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aDeadLeaderIsReplacedInAFewTermsOnDisksAndLinksThatBecameSlowWhileIdle(int size) {
        Seeds.forEach(1, 20, seed -> {
            Site dead = start(size);
            int term = dead.controller().activeEpoch();
            SeededRandomness randomness = new SeededRandomness(seed);
            for (Site site : sites) {
                int usualMs = List.of(5, 300, 300, 700).get(randomness.nextInt(4));
                Random jitter = new Random(randomness.nextInt(Integer.MAX_VALUE));
                site.volume().slowDown(() -> usualMs + jitter.nextInt(usualMs / 2));
                site.relay().delay(randomness.nextInt(150));
            }
            kill(dead);
            Site next = active();
            commit(next, "after");
            assertThat(next.controller().activeEpoch()).isBetween(term + 1, term + size);
            stopAll();
        });
    }

    /** Two are for the term with the vote, three for JRaft's first entry, and one for the epoch barrier. */
    @Test
    void aTermCostsEachVoterSixFsyncs() throws Exception {
        Site dead = start(3);
        int term = dead.controller().activeEpoch();
        for (Site site : sites) {
            site.volume().slowDown(() -> 300);
            site.volume().syncs.set(0);
        }
        kill(dead);
        int terms = active().controller().activeEpoch() - term;
        assertThat(terms).isBetween(1, 2);
        assertThat(sites).allSatisfy(each -> assertThat(each.volume().syncs).hasValueBetween(6, 6 * terms));
    }

    @Test
    void theLeaderStaysWhileAllVolumesAreFrozenWithAProposalInFlight() throws Exception {
        Site leader = start(3);
        int term = leader.controller().activeEpoch();
        sites.forEach(each -> each.volume().freeze());
        leader.controller().set("frozen", "value");
        long endMs = SystemClock.INSTANCE.wallMs() + FREEZE_MS;
        Await.until("the followers have answered throughout",
                () -> leader.member().node().members().progress()
                        .stream().allMatch(each -> each.lastContactMs() > endMs));
        assertThat(leader.has("frozen")).isFalse();
        sites.forEach(each -> each.volume().heal());
        commit(leader, "thawed");
        assertThat(leader.has("frozen")).isTrue();
        assertThat(leader.controller().activeEpoch()).isEqualTo(term);
    }

    @Test
    void aLeaderWhoseVolumeIsFrozenCommitsOnTheDisksOfItsFollowers() throws Exception {
        Site leader = start(3);
        int term = leader.controller().activeEpoch();
        leader.volume().freeze();
        for (int i = 0; i < 20; i++) commit(leader, "key-" + i);
        assertThat(leader.controller().activeEpoch()).isEqualTo(term);
    }
}
