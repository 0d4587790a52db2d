package io.tidemark.controller.decision.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.ReplicaDirectories;
import io.tidemark.common.metadata.image.ReplicaFitness;
import io.tidemark.common.metadata.record.BrokerRegistered;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.config.IncrementalAlterConfigs;
import io.tidemark.controller.decision.partition.DecisionHistory.Cause;
import io.tidemark.controller.decision.partition.DecisionHistory.Place;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories: brokers crash, stop, restart and are fenced by mistake, while leaders acknowledge writes and
 * propose ISRs, and an operator sends requests; the steps of sweeps run in between. After each batch of records the
 * conditions of {@link DecisionHistory} and {@link PartitionModel} are checked.
 */
@Tag(Campaign.SIMULATIONS)
class DecisionHistoriesTest {
    private static final int ACTIONS = 400;
    private static final String MIN_ISR = "min.insync.replicas";
    private static final String UNCLEAN = "unclean.leader.election.enable";

    @Test
    void acknowledgedRecordsAreNeverLostAndFencedBrokersAreInNoIsr() {
        Seeds.forEach(200, 5_000, seed -> new History(seed).run());
    }

    /** One history. */
    private static final class History {
        private final SeededRandomness random;
        private final DecisionHistory history;
        private final DelayedProposals proposals;
        private int topics;

        History(long seed) {
            random = new SeededRandomness(seed);
            history = new DecisionHistory(random);
            proposals = new DelayedProposals(history);
        }

        void run() {
            history.processes.values().forEach(this::restart);
            history.runAll();
            history.processes.values().forEach(this::unfence);
            history.runAll();
            for (int i = 0; i < 3; i++)
                createTopic();
            for (int i = 0; i < ACTIONS; i++)
                act();
            bringAllBack();
            history.places().forEach(this::requireLeader);
        }

        private void act() {
            int what = random.nextInt(100);
            if (what < 30)
                history.stepOne();
            else if (what < 55)
                write(what);
            else if (what < 85)
                ofBroker(history.process(1 + random.nextInt(DecisionHistory.BROKERS)), what);
            else
                operate(what);
        }

        private void write(int what) {
            if (what < 35)
                proposals.arrive();
            else if (what == 35)
                proposals.lose();
            else
                anyPartition(what < 45 ? proposals::send : proposals::acknowledge);
        }

        private void ofBroker(HistoryBroker historyBroker, int what) {
            switch (what % 10) {
                case 0 -> historyBroker.crash();
                case 1 -> {
                    if (historyBroker.isUp)
                        historyBroker.stopCleanly();
                }
                case 2 -> shutDown(historyBroker);
                case 3 -> fence(historyBroker, random.oneIn(5));
                case 4 -> fence(historyBroker, false);
                case 5 -> anyPartition(place -> damageOrRepair(place, historyBroker));
                case 6, 7 -> restart(historyBroker);
                default -> unfence(historyBroker);
            }
        }

        private void operate(int what) {
            switch (what) {
                case 85 -> createTopic();
                case 86 -> anyPartition(place -> history.apply(
                        List.of(Events.topicDeleted(place.topicId())), Cause.PLAIN));
                case 87, 88, 89 -> anyPartition(this::reassign);
                case 90, 91 -> anyPartition(this::cancel);
                case 92 -> elect(ElectionType.PREFERRED);
                case 93 -> {
                    if (random.oneIn(4))
                        elect(ElectionType.UNCLEAN);
                }
                case 94 -> anyPartition(this::changeMinIsr);
                case 95 -> {
                    if (random.oneIn(3))
                        history.failOver();
                }
                case 96 -> anyPartition(this::changeUnclean);
                case 97 -> history.start(new PreferredLeaderSweep(), -1, () -> {});
                case 98 -> history.start(
                        UncleanElectionSweep.ofAllTopics(), -1,
                        () -> {});
                default -> unregister(history.process(1 + random.nextInt(DecisionHistory.BROKERS)));
            }
        }

        private void anyPartition(Consumer<Place> action) {
            List<Place> places = history.places();
            if (!places.isEmpty())
                action.accept(places.get(random.nextInt(places.size())));
        }

        /** Starts a process, which registers in place of the previous one. */
        private void restart(HistoryBroker historyBroker) {
            if (historyBroker.isUp || history.isDeparting(historyBroker.id))
                return;
            if (random.oneIn(15))
                historyBroker.disk++;
            BrokerImage known = history.image.brokers().broker(historyBroker.id);
            boolean clean = known != null && historyBroker.proof == known.epoch();
            boolean sameDisk = known == null || known.logDirectories().contains(directory(historyBroker));
            if (!clean || !sameDisk)
                history.lose(historyBroker.id);
            historyBroker.incarnation++;
            BrokerRegistered registration = Events.registration(historyBroker.id, 1)
                    .setIncarnationId(UuidValues.of(new Uuid(historyBroker.id, historyBroker.incarnation)))
                    .clearLogDirectories()
                    .addLogDirectories(UuidValues.of(directory(historyBroker)))
                    .build();
            RegisterBrokerSweep sweep = new RegisterBrokerSweep(history.image, registration, clean);
            history.start(sweep, historyBroker.id, () -> {
                historyBroker.isUp = !sweep.isOvertaken();
                historyBroker.epoch = sweep.brokerEpoch();
            });
        }

        private static Uuid directory(HistoryBroker historyBroker) {
            return new Uuid(historyBroker.id, 100 + historyBroker.disk);
        }

        /** Fences a dead broker; with {@code falseAlarm} also a live one. */
        private void fence(HistoryBroker historyBroker, boolean falseAlarm) {
            BrokerImage known = history.image.brokers().broker(historyBroker.id);
            if (known == null || known.isFenced() || history.isDeparting(historyBroker.id)
                    || (history.isAlive(historyBroker.id) && !falseAlarm))
                return;
            history.start(new FenceBrokerSweep(historyBroker.id, known.epoch()),
                    historyBroker.id, () -> {});
        }

        /** Lets a broker report that its replica is damaged or on a full disk, or well again. */
        private void damageOrRepair(Place place, HistoryBroker historyBroker) {
            if (!history.isAlive(historyBroker.id)
                    || !history.at(place).replicas().contains(historyBroker.id))
                return;
            Uuid reported = history.at(place).fitness(historyBroker.id) == ReplicaFitness.FIT
                    ? random.oneIn(2) ? ReplicaDirectories.DAMAGED : ReplicaDirectories.FULL
                    : List.of(ReplicaDirectories.REFILLING, ReplicaDirectories.UNMARKED,
                            directory(historyBroker)).get(random.nextInt(3));
            history.decide(new AssignReplicasToDirs(), DirectoryReports.of(historyBroker.id,
                    historyBroker.epoch, reported, place.topicId(), place.partition()), Cause.PLAIN);
        }

        private void shutDown(HistoryBroker historyBroker) {
            if (history.isAlive(historyBroker.id))
                history.start(new ControlledShutdownSweep(historyBroker.id, historyBroker.epoch), -1,
                        () -> {});
        }

        private void unfence(HistoryBroker historyBroker) {
            BrokerImage known = history.image.brokers().broker(historyBroker.id);
            if (known != null && known.isFenced() && history.isAlive(historyBroker.id))
                history.start(new UnfenceSweep(historyBroker.id, known.epoch()),
                        -1, () -> {});
        }

        /** Unregisters a broker, whose logs are lost. */
        private void unregister(HistoryBroker historyBroker) {
            BrokerImage known = history.image.brokers().broker(historyBroker.id);
            if (known == null || history.isDeparting(historyBroker.id) || !random.oneIn(3))
                return;
            historyBroker.crash();
            history.lose(historyBroker.id);
            history.start(new UnregisterBrokerSweep(historyBroker.id, known.epoch()), historyBroker.id,
                    () -> {});
        }

        private void createTopic() {
            List<Integer> able = able();
            if (able.isEmpty() || history.image.topics().size() >= 5)
                return;
            topics++;
            Uuid id = new Uuid(random.nextLong() | 1, topics);
            List<MetadataRecord> records = new ArrayList<>();
            records.add(Events.topic(id, "topic-" + topics));
            int partitions = 1 + random.nextInt(4);
            for (int i = 0; i < partitions; i++) {
                int[] replicas = some(able).stream().mapToInt(each -> each).toArray();
                var partition = Events.partition(id, i, replicas);
                for (int replica : replicas) {
                    Uuid directory = Objects.requireNonNull(history.image.brokers().broker(replica))
                            .logDirectories().getFirst();
                    partition.addDirectories(directory.getMostSignificantBits())
                            .addDirectories(directory.getLeastSignificantBits());
                }
                records.add(Events.created(partition));
            }
            history.apply(records, Cause.PLAIN);
        }

        private List<Integer> able() {
            return history.processes.keySet().stream()
                    .filter(id -> history.context().mayLead(history.image, id))
                    .toList();
        }

        /** Returns one to four of them, in any order. */
        private List<Integer> some(List<Integer> ids) {
            Set<Integer> selected = new LinkedHashSet<>();
            int count = 1 + random.nextInt(Math.min(4, ids.size()));
            while (selected.size() < count)
                selected.add(ids.get(random.nextInt(ids.size())));
            return List.copyOf(selected);
        }

        private void reassign(Place place) {
            reassign(place, new ReassignablePartition().setPartitionIndex(place.partition())
                    .setReplicas(some(List.copyOf(history.processes.keySet()))));
        }

        private void cancel(Place place) {
            reassign(place, new ReassignablePartition().setPartitionIndex(place.partition())
                    .setReplicas(null));
        }

        private void reassign(Place place, ReassignablePartition partition) {
            history.decide(new AlterPartitionReassignments(), new AlterPartitionReassignmentsRequestData()
                    .setTopics(List.of(new ReassignableTopic().setName(history.topic(place).name())
                            .setPartitions(List.of(partition)))),
                    Cause.PLAIN);
        }

        private void elect(ElectionType type) {
            history.decide(new ElectLeaders(), new ElectLeadersRequestData()
                    .setElectionType(type.value)
                    .setTopicPartitions(null), type == ElectionType.UNCLEAN ? Cause.UNCLEAN : Cause.PLAIN);
        }

        /** Sets the value for that partition's topic, or for all brokers. */
        private void changeMinIsr(Place place) {
            boolean ofTopic = random.nextInt(3) > 0;
            AlterConfigsResource resource = new AlterConfigsResource()
                    .setResourceType((ofTopic ? ConfigResource.Type.TOPIC : ConfigResource.Type.BROKER).id())
                    .setResourceName(ofTopic ? history.topic(place).name() : "");
            resource.configs().add(new AlterableConfig().setName(MIN_ISR)
                    .setConfigOperation(AlterConfigOp.OpType.SET.id())
                    .setValue("" + (1 + random.nextInt(3))));
            IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
            request.resources().add(resource);
            short error = history.decide(new IncrementalAlterConfigs(), request, Cause.PLAIN).responses()
                    .getFirst().errorCode();
            assertThat(error).isEqualTo((short) 0);
        }

        private void changeUnclean(Place place) {
            if (random.oneIn(3))
                history.apply(List.of(Events.config(ConfigResourceType.TOPIC, history.topic(place).name(),
                        Map.of(UNCLEAN, "" + random.oneIn(3)))), Cause.PLAIN);
        }

        /** Restarts all brokers without further faults. */
        private void bringAllBack() {
            history.runAll();
            for (HistoryBroker each : history.processes.values()) {
                BrokerImage known = history.image.brokers().broker(each.id);
                if (each.isUp && (known == null || known.isInControlledShutdown()))
                    each.stopCleanly();
                restart(each);
            }
            history.runAll();
            for (HistoryBroker each : history.processes.values()) {
                assertThat(history.isAlive(each.id)).isTrue();
                unfence(each);
            }
            history.runAll();
        }

        /** Requires a leader if one of the former leaders still has its log. */
        private void requireLeader(Place place) {
            PartitionImage partition = history.at(place);
            boolean canLead = partition.lastKnownLeader() != PartitionImage.NO_LEADER
                    || !partition.isr().isEmpty() || !partition.eligibleLeaderReplicas().isEmpty();
            assertThat(partition.hasLeader() || !canLead).as("%s", partition).isTrue();
        }
    }
}
