package io.tidemark.common.admin.schedules;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.SchedulerStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * What the leaders of a topic report about its schedules.
 *
 * @param earliest the first of the pending schedules, or those that were sought
 * @param schedulers the partitions that have answered
 * @param unanswered the cause for each other partition, as a part of a sentence
 * @param pendingByTarget how many are pending for each target that was asked for
 */
public record ScheduleOverview(String topic, List<ScheduleLine> earliest, List<SchedulerStatus> schedulers,
        SortedMap<Integer, String> unanswered, SortedMap<String, Long> pendingByTarget) {
    public long pending() {
        return schedulers.stream().mapToLong(SchedulerStatus::getPending).sum();
    }

    public long held() {
        return schedulers.stream().mapToLong(SchedulerStatus::getHeld).sum();
    }

    /** Returns a sentence for each reason why schedules are missing here, or are not delivered. */
    public List<String> warnings() {
        Map<String, List<Integer>> partitions = new LinkedHashMap<>();
        unanswered.forEach((partition, why) -> partitions
                .computeIfAbsent("the schedules are unknown, since " + why + ".", _ -> new ArrayList<>())
                .add(partition));
        schedulers.stream().filter(each -> !each.getProblem().isEmpty()).forEach(each -> partitions
                .computeIfAbsent("the last attempt has failed. " + each.getProblem(), _ -> new ArrayList<>())
                .add(each.getPartition()));
        List<String> warnings = new ArrayList<>();
        partitions.forEach(
                (text, numbers) -> warnings.add("In " + Wording.named("partition", numbers) + ", " + text));
        if (schedulers.stream().anyMatch(SchedulerStatus::getPaused))
            warnings.add("Delivery is paused. To resume it: " + ScheduleTopics.resumeCommand(topic));
        return warnings;
    }
}
