package io.tidemark.deploy.tier;

import io.tidemark.cli.show.ConsoleText;
import io.tidemark.cli.show.DataSize;
import io.tidemark.cli.show.JsonLines;
import io.tidemark.cli.show.Table;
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
        topics.forEach(each -> lines.line(line -> {
            line.writeStringField("topic", each.topic().name());
            line.writeStringField("topicId", each.topic().id());
            line.writeNumberField("partitions", each.partitions().size());
            line.writeNumberField("offsets", each.offsets());
            line.writeNumberField("bytes", each.bytes());
            line.writeBooleanField("dryRun", isDryRun);
        }));
        groups.forEach(each -> lines.line(line -> {
            line.writeStringField("group", each.group());
            line.writeNumberField("partitions", each.offsets().size());
            line.writeNumberField("movedBack", each.lowered());
            line.writeBooleanField("dryRun", isDryRun);
        }));
    }
}
