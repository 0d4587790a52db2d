package io.tidemark.common.admin.audit;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Csv;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditJson;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the trail says to a question.
 *
 * @param events the newest first
 * @param cutAt the time of the newest matching event that had no room
 * @param gaps a sentence for each other reason why matching events may be missing
 * @param notes sentences on how far back the trail reaches, and on what it records
 */
public record AuditAnswer(List<StoredEvent> events, Optional<Instant> cutAt, List<String> gaps,
        List<String> notes) {
    public boolean isComplete() {
        return cutAt.isEmpty() && gaps.isEmpty();
    }

    /** Counts the events, and says "none" only if the answer is complete. */
    public String summary() {
        String count = ConsoleText.count(events.size(), "event");
        if (cutAt.isPresent())
            return "The answer is cut after the newest " + count + ".";
        if (!gaps.isEmpty())
            return "Found " + count + ", but the answer may be incomplete.";
        return events.isEmpty() ? "The trail has no such event." : "Found " + count + ".";
    }

    /** Writes each event as the trail has it, on a line. */
    public void writeJson(PrintWriter out) {
        events.forEach(each -> out.print(each.json().escaped() + "\n"));
    }

    public void writeCsv(PrintWriter out) {
        out.print("time,user,address,type,action,resource type,resource name,outcome,details,id,count\r\n");
        for (StoredEvent each : events) {
            AuditEntry entry = each.entry();
            out.print(Stream
                    .of(AuditJson.TIME.format(each.event().time()), entry.actor().user(),
                            entry.actor().address(),
                            each.kind(), entry.action(), entry.resource().type(), entry.resource().name(),
                            each.outcome(),
                            String.join("; ", each.phrases()), each.event().id())
                    .map(cell -> Csv.quote(ConsoleText.escape(cell)))
                    .collect(Collectors.joining(",", "", "," + entry.count() + "\r\n")));
        }
    }
}
