package io.tidemark.deploy.tier;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.Table;
import io.tidemark.deploy.restore.GroupRestore;
import io.tidemark.deploy.restore.TopicRestore;
import java.io.PrintWriter;
import java.util.List;

/** What was restored, or in a dry run would be. */
record RestoreReport(List<TopicRestore> topics, List<GroupRestore> groups, boolean isDryRun) {
    void print(PrintWriter out, boolean asJson) {
        if (asJson)
            printJson(new JsonLines(out));
        else if (topics.isEmpty())
            out.println(isDryRun ? "No topic would be restored" : "No topic was restored");
        else
            printTables(out);
    }

    private void printTables(PrintWriter out) {
        out.println("%s %s and the offsets of %s:".formatted(isDryRun ? "This would restore" : "Restored",
                ConsoleText.count(topics.size(), "topic"), ConsoleText.count(groups.size(), "group")));
        Table ofTopics = new Table("TOPIC", "ID", "PARTITIONS", "OFFSETS", "SIZE");
        topics.forEach(each -> ofTopics.row(each.topic().name(), each.topic().id(), each.partitions().size(),
                each.offsets(), DataSize.format(each.bytes())));
        ofTopics.print(out, "  ");
        if (groups.isEmpty())
            return;
        out.println();
        Table ofGroups = new Table("GROUP", "PARTITIONS", "MOVED BACK TO THE END");
        groups.forEach(each -> ofGroups.row(each.group(), each.offsets().size(), each.lowered()));
        ofGroups.print(out, "  ");
    }

    private void printJson(JsonLines lines) {
        record TopicLine(String topic, String topicId, int partitions, long offsets, long bytes,
                boolean dryRun) {}
        record GroupLine(String group, int partitions, long movedBack, boolean dryRun) {}
        for (TopicRestore each : topics)
            lines.write(new TopicLine(each.topic().name(), each.topic().id(), each.partitions().size(),
                    each.offsets(), each.bytes(), isDryRun));
        for (GroupRestore each : groups)
            lines.write(new GroupLine(each.group(), each.offsets().size(), each.lowered(), isDryRun));
    }
}
