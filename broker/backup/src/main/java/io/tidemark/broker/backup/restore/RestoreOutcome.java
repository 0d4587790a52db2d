package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.LogGap;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.RestoredTopicSummary.Shortfall;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What a restore has to tell the operator. Used by the thread of its job. */
final class RestoreOutcome {
    private final Set<String> defects = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Map<String, Shortfall> shortfalls = new HashMap<>();
    private final List<PlannedTopic> leftOut = new ArrayList<>();

    void addDefects(Collection<String> sentences) {
        defects.addAll(sentences);
    }

    void warn(String sentence) {
        warnings.add(sentence);
    }

    /** Returns the plan without some topics. */
    RestorePlan leaveOut(RestorePlan plan, List<PlannedTopic> topics, String why) {
        leftOut.addAll(topics);
        topics.forEach(each -> shortfalls.put(each.name(), Shortfall.LEFT_OUT));
        defects.add(why);
        return plan.without(topics);
    }

    /** Names the partitions whose lists are lost, and leaves out the topics that have no other. */
    RestorePlan withoutLostTopics(RestorePlan plan) {
        List<PlannedTopic> lost = new ArrayList<>();
        for (PlannedTopic topic : plan.unfinished()) {
            List<Integer> numbers = IntStream.range(0, topic.partitions().size())
                    .filter(each -> topic.partitions().get(each).equals(SavedRanges.LOST)).boxed().toList();
            if (numbers.size() == topic.partitions().size()) {
                lost.add(topic);
            } else if (!numbers.isEmpty()) {
                shortfalls.put(topic.name(), Shortfall.GAPS);
                defects.add(numbers.stream().map(each -> topic.name() + "-" + each)
                        .collect(Collectors.joining(", "))
                        + (numbers.size() == 1 ? " lacks" : " lack") + " all offsets. " + plan.lossCause());
            }
        }
        return lost.isEmpty() ? plan
                : leaveOut(plan, lost,
                        "All offsets of " + RestorePlan.namesOf(lost) + " are lost. " + plan.lossCause());
    }

    /** Notes the topics that an earlier run has finished with gaps, so that no repetition confirms them as whole. */
    void addEarlierGaps(RestorePlan plan, ClusterImage image) {
        List<PlannedTopic> incomplete = plan.topics().stream().filter(PlannedTopic::wasFinished)
                .filter(each -> Objects.requireNonNull(image.mirrors()
                        .topic(Objects.requireNonNull(image.topics().topic(each.name())).id()))
                        .getRestoredWithGaps())
                .toList();
        incomplete.forEach(each -> shortfalls.put(each.name(), Shortfall.GAPS));
        if (!incomplete.isEmpty())
            defects.add("An earlier run has restored " + RestorePlan.namesOf(incomplete)
                    + " with gaps. 'tidemark backup verify --point " + PointName.of(plan.point())
                    + "' names them.");
    }

    /** Takes the result of loading the records, and returns the topics that can be finished. */
    List<PlannedTopic> addGaps(RestorePlan plan, StepResult loaded, boolean areSkipped) {
        Set<String> damaged = Set.copyOf(loaded.getDamagedTopicsList());
        damaged.forEach(each -> shortfalls.put(each, areSkipped ? Shortfall.GAPS : Shortfall.UNFINISHED));
        nameGaps(loaded);
        if (areSkipped || damaged.isEmpty())
            return plan.unfinished();
        List<PlannedTopic> stopped = plan.unfinished().stream().filter(each -> damaged.contains(each.name()))
                .toList();
        defects.add("The restore of " + RestorePlan.namesOf(stopped)
                + " is unfinished, so clients cannot write there. "
                + "Put the objects back and repeat the command, or add --skip-damaged to restore the rest. "
                + "If another point is intact, delete the unfinished topics and restore that one.");
        return plan.without(stopped).unfinished();
    }

    /** Takes the gaps that a dry run has found. */
    void addExpectedGaps(StepResult found, boolean areSkipped) {
        nameGaps(found);
        if (!areSkipped && found.getGapsCount() > 0)
            defects.add("The restore of " + RestorePlan.listOf(found.getDamagedTopicsList())
                    + " would not finish. Put the objects back, choose another point, or add --skip-damaged.");
    }

    private void nameGaps(StepResult result) {
        result.getGapsList().stream()
                .sorted(Comparator.comparing(LogGap::getTopic).thenComparingInt(LogGap::getPartition))
                .limit(LogGaps.MAX_NAMED).map(LogGaps::describe).forEach(defects::add);
        if (result.getGapsCount() >= LogGaps.MAX_NAMED)
            warn("Only " + LogGaps.MAX_NAMED + " gaps are shown. The brokers' logs name all.");
    }

    boolean hasGaps(PlannedTopic topic) {
        return shortfalls.get(topic.name()) == Shortfall.GAPS;
    }

    BackupResponse toResponse(RestorePlan plan) {
        BackupResponse.Builder response = BackupResponse.newBuilder()
                .addPoints(PointCatalog.summaryOf(plan.point())).addAllDefects(defects)
                .addAllWarnings(warnings);
        List<PlannedTopic> paused = plan.unfinished().stream().filter(PlannedTopic::hasSchedules).toList();
        if (!paused.isEmpty())
            response.addWarnings("The schedules of " + RestorePlan.namesOf(paused)
                    + " are restored paused: those that were"
                    + " delivered or cancelled after the point are pending again. Check them with 'tidemark schedules list',"
                    + " and then run 'tidemark schedules resume "
                    + (paused.size() == 1 ? paused.getFirst().name() : "TOPIC") + "'.");
        Stream.concat(plan.topics().stream(), leftOut.stream())
                .sorted(Comparator.comparing(PlannedTopic::name))
                .forEach(each -> response.addTopics(
                        each.summary().setShortfall(
                                shortfalls.getOrDefault(each.name(), Shortfall.SHORTFALL_NONE))));
        return response.build();
    }
}
