package io.tidemark.broker.console.records;

import io.tidemark.broker.console.records.RecordTexts.RecordText;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.records.SearchCursor;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.admin.records.TopicSearch;
import io.tidemark.common.status.ScanRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;

/** Shows one record, and sends it again. */
public final class RecordPages {
    private static final int READ_TIMEOUT_MS = 10_000;

    public record RecordDetails(RecordText record, Uuid topicId, FieldFormat format) implements View {}

    private RecordPages() {}

    public static void addTo(Routes routes) {
        routes.page("record",
                visit -> new FullPage(MenuItem.TOPICS, visit.require("topic"), new RecordDetails(
                        new RecordTexts(visit).of(read(visit)), source(visit),
                        FieldFormat.of(visit, RecordPart.VALUE))));
        routes.page("record-export", visit -> new RecordExport(visit).add(read(visit)).finish(""));
        routes.action("record-resend", RecordPages::resend);
    }

    private static Uuid source(Visit visit) throws CommandException {
        return visit.cluster().topic(visit.require("topic"), AclOperation.READ).topicId();
    }

    private static ConsumerRecord<byte[], byte[]> read(Visit visit) throws CommandException {
        int partition = visit.number("partition", 0, Integer.MAX_VALUE).orElse(0L).intValue();
        long offset = visit.number("offset", 0, Long.MAX_VALUE - 1)
                .orElseThrow(() -> new CommandException("The offset is missing"));
        List<TopicPartition> log = TopicPartitions.read(visit.cluster(), visit.require("topic"),
                List.of(partition), AclOperation.READ);
        long end = Collections.max(new LogOffsets(visit.cluster()).latest(log).values());
        List<String> reasons = new ArrayList<>(
                List.of("No record can be shown for offset " + offset + " of partition " + partition));
        TopicSearch search = new TopicSearch(visit.cluster(),
                ScanRequest.newBuilder().setTopic(visit.require("topic")).build(),
                new SearchCursor(source(visit),
                        List.of(Span.of(partition, offset, offset < end ? offset + 1 : offset)), 0),
                reasons::add);
        long deadlineMs = visit.clock().monotonicMs() + READ_TIMEOUT_MS;
        while (search.cursor().left() > 0 && visit.clock().monotonicMs() < deadlineMs) {
            List<ConsumerRecord<byte[], byte[]>> found = search.next(1, false);
            if (!found.isEmpty() && RecordExport.size(found.getFirst()) > RecordExport.MAX_CHARS)
                throw new CommandException(
                        "The record is too large for the console; 'tidemark consume' prints it");
            if (!found.isEmpty())
                return found.getFirst();
        }
        reasons.addAll(search.obstacles());
        throw new CommandException(String.join(". ", reasons));
    }

    private static PageResult resend(Visit visit) throws CommandException {
        ConsumerRecord<byte[], byte[]> original = read(visit);
        if (!source(visit).toString().equals(visit.require("id")))
            throw new CommandException(
                    "Nothing was sent: the topic has been created again since this page was loaded");
        String target = visit.require("target").strip();
        Integer chosen = ProducePages.targetPartition(visit);
        // The producer of the original may have another partitioner.
        Integer partition = chosen == null && target.equals(original.topic())
                ? Integer.valueOf(original.partition()) : chosen;
        return ProducePages.send(visit,
                new ProducerRecord<>(target, partition, original.key(), original.value(),
                        original.headers()));
    }
}
