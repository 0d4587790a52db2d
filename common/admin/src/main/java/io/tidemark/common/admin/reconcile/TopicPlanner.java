package io.tidemark.common.admin.reconcile;

import static java.util.Objects.requireNonNull;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicSummary;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.configs.SettingsEffect;
import io.tidemark.common.admin.configs.SettingsEffect.Consequence;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState.DeclaredTopic;
import io.tidemark.common.admin.declared.DeclaredState.Section;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlanGoal;
import io.tidemark.common.admin.reconcile.Difference.Action;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Difference.RiskKind;
import io.tidemark.common.admin.reconcile.OwnSettings.SettingsChange;
import io.tidemark.common.admin.reconcile.Reconciler.ReplicaMover;
import io.tidemark.common.admin.reconcile.Step.Outcome;
import io.tidemark.common.admin.reconcile.Step.ValidatingSender;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.system.SystemClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.TopicExistsException;

/** Plans the creation of the declared topics, and the changes of their settings, partitions and replicas. */
final class TopicPlanner {
    /** A batch has at most 5,000 new partitions, and a controller accepts twice as many. */
    private static final int PARTITIONS_PER_WEIGHT = 10;

    /** Stands for the cluster's default in the weight of a topic. */
    private static final int ASSUMED_PARTITIONS = 50;

    private final Planning planning;
    private final ClusterClient cluster;
    private final StatePlan plan;
    private final Step<NewTopic> creations;
    private final Step<SettingsChange> settings;
    private final Step<Resize> partitions;
    private final Step<Resize> moreReplicas;
    private final Step<Resize> fewerReplicas;
    private final Map<ResourceName, SettingsChange> changedSettings = new LinkedHashMap<>();

    /** The number of partitions or replicas that a topic is to have. */
    private record Resize(String topic, int count) {}

    TopicPlanner(Planning planning, ReplicaMover mover) {
        this.planning = planning;
        cluster = planning.cluster();
        plan = planning.plan();
        creations = plan.validatedStep(Stage.CREATE_TOPICS, this::create);
        settings = plan.validatedStep(Stage.CONFIGURE_TOPICS, OwnSettings.sender(cluster));
        partitions = plan.validatedStep(Stage.ADD_PARTITIONS, this::addPartitions);
        ValidatingSender<Resize> reassignment = (batch, validateOnly) -> reassign(batch,
                validateOnly ? (_, _) -> {} : mover);
        moreReplicas = plan.validatedStep(Stage.ADD_REPLICAS, reassignment);
        fewerReplicas = plan.validatedStep(Stage.REMOVE_REPLICAS, reassignment);
    }

    void plan() throws CommandException {
        List<DeclaredTopic> declared = planning.state().topics();
        Map<String, CommandException> unreadable = new HashMap<>();
        Map<String, LiveTopic> live = LiveTopic.read(cluster,
                declared.stream().map(DeclaredTopic::name).toList(),
                unreadable::put);
        List<String> missing = new ArrayList<>();
        for (DeclaredTopic topic : declared) {
            ResourceName name = new ResourceName(Section.TOPICS, topic.name(), topic.at());
            CommandException failure = unreadable.get(topic.name());
            LiveTopic existing = live.get(topic.name());
            if (failure != null) {
                plan.refuse(name, failure.getMessage());
            } else if (existing != null) {
                planChanges(name, topic, existing);
            } else {
                missing.add(topic.name());
                planCreation(name, topic);
            }
        }
        planSettings();
        warnOfDeleted(Set.copyOf(missing));
        new TopicPruner(planning).plan();
    }

    private Optional<SettingsChange> compare(ResourceName name, DeclaredTopic topic, Map<String, String> own)
            throws CommandException {
        return OwnSettings.OF_TOPICS.compare(planning, name, topic.config(), own,
                planning.isInScope(NameKind.TOPICS, topic.name()) && !LiveTopic.isOfCluster(topic.name()));
    }

    private void planCreation(ResourceName name, DeclaredTopic topic) throws CommandException {
        compare(name, topic, Map.of()).ifPresent(config -> {
            List<String> details = new ArrayList<>();
            topic.partitions().ifPresent(each -> details.add("partitions: " + each));
            topic.replicas().ifPresent(each -> details.add("replicas: " + each));
            details.addAll(config.lines());
            creations.add(name.to(Action.CREATE, details),
                    new NewTopic(topic.name(), topic.partitions(), topic.replicas().map(Integer::shortValue))
                            .configs(config.set()),
                    Math.ceilDiv(topic.partitions().orElse(ASSUMED_PARTITIONS), PARTITIONS_PER_WEIGHT));
        });
    }

    private void warnOfDeleted(Set<String> missing) throws CommandException {
        if (missing.isEmpty() || !planning.isTidemark())
            return;
        plan.warn(DeletedTopicsClient.open(cluster).all().stream().map(DeletedTopicSummary::topic)
                .filter(missing::contains)
                .map(each -> ("The topic '%1$s' was deleted, and a new one is empty;"
                        + " 'tidemark topics undelete %1$s' brings the old one back.").formatted(each))
                .toList());
    }

    private void planChanges(ResourceName name, DeclaredTopic topic, LiveTopic live) throws CommandException {
        compare(name, topic, live.config()).filter(change -> !change.isEmpty())
                .ifPresent(change -> changedSettings.put(name, change));
        topic.partitions().filter(count -> count != live.partitions())
                .ifPresent(count -> planPartitions(name, live.partitions(), count));
        topic.replicas().filter(count -> !live.replicaCounts().equals(Set.of(count)))
                .ifPresent(count -> planReplicas(name, live.replicaCounts(), count));
    }

    private void planPartitions(ResourceName name, int before, int after) {
        if (after > before)
            partitions.add(name.to(Action.UPDATE, List.of("partitions: " + before + " → " + after)).risking(
                    RiskKind.ORDER, "new records of a key may go to another partition than its old ones"),
                    new Resize(name.name(), after), Math.ceilDiv(after - before, PARTITIONS_PER_WEIGHT));
        else if (planning.rules().keepsLayout())
            plan.keep(name, "partitions: " + before + "; the number cannot decrease to " + after);
        else
            plan.refuse(name, "it has " + before + " partitions, and the number cannot decrease to " + after);
    }

    private void planReplicas(ResourceName name, SortedSet<Integer> before, int after) {
        String now = "replicas: " + Wording.list(before);
        Difference change = name.to(Action.UPDATE, List.of(now + " → " + after));
        if (planning.rules().keepsLayout())
            plan.keep(name, now + "; --keep-layout leaves them");
        else if (after >= before.getLast())
            moreReplicas.add(change, new Resize(name.name(), after));
        else
            fewerReplicas.add(change.risking(RiskKind.DATA, "deletes copies of its records"),
                    new Resize(name.name(), after));
    }

    /** Topics often get the same change, whose effects are then read together. */
    private void planSettings() throws CommandException {
        Map<String, SettingsEffect> effects = new HashMap<>();
        for (List<SettingsChange> alike : changedSettings.values().stream()
                .collect(Collectors.groupingBy(each -> List.of(each.set(), each.unset()))).values()) {
            for (List<String> names : alike.stream().map(each -> each.resource().name())
                    .gather(Gatherers.windowFixed(Step.BATCH_WEIGHT)).toList())
                effects.putAll(SettingsEffect.ofTopics(cluster, names, alike.getFirst().set(),
                        alike.getFirst().unset(), SystemClock.INSTANCE.wallMs()));
        }
        changedSettings.forEach((name, change) -> settings
                .add(update(name, change.lines(), requireNonNull(effects.get(name.name()))), change));
    }

    private static Difference update(ResourceName name, List<String> lines, SettingsEffect effect) {
        List<String> consequences = effect.consequences().stream().map(Consequence::text).toList();
        return effect.losesData()
                ? name.to(Action.UPDATE, lines).risking(RiskKind.DATA, String.join("; ", consequences))
                : name.to(Action.UPDATE, Stream.concat(lines.stream(), consequences.stream()).toList());
    }

    /** A request of a run that was killed may arrive late, so a change that is already made is no failure. */
    private Outcome<NewTopic> create(List<NewTopic> batch, boolean validateOnly) {
        Map<String, KafkaFuture<Void>> results = cluster.admin()
                .createTopics(batch, new CreateTopicsOptions().validateOnly(validateOnly)).values();
        return each -> cluster.awaitDoneOr(TopicExistsException.class,
                requireNonNull(results.get(each.name())));
    }

    private Outcome<Resize> addPartitions(List<Resize> batch, boolean validateOnly) {
        Map<String, KafkaFuture<Void>> results = cluster.admin().createPartitions(
                batch.stream().collect(
                        Collectors.toMap(Resize::topic, each -> NewPartitions.increaseTo(each.count()))),
                new CreatePartitionsOptions().validateOnly(validateOnly)).values();
        return each -> {
            try {
                cluster.await(requireNonNull(results.get(each.topic())));
            } catch (CommandException e) {
                if (!(e.getCause() instanceof InvalidPartitionsException)
                        || cluster.topic(each.topic()).partitions().size() != each.count())
                    throw e;
            }
        };
    }

    private Outcome<Resize> reassign(List<Resize> batch, ReplicaMover mover) {
        Map<Integer, CommandException> failures = new HashMap<>();
        batch.stream().collect(Collectors.groupingBy(Resize::count, TreeMap::new,
                Collectors.mapping(Resize::topic, Collectors.toSet()))).forEach((replicas, topics) -> {
                    try {
                        ObservedLayout observed = ObservedLayout.read(cluster).withReassignmentsOf(topics);
                        mover.move(observed, PlanGoal.without(observed.layout(), Set.of()).forTopics(topics)
                                .withFactor(replicas).plan(observed.layout()));
                    } catch (CommandException e) {
                        failures.put(replicas, e);
                    }
                });
        return each -> {
            CommandException failure = failures.get(each.count());
            if (failure != null)
                throw failure;
        };
    }
}
