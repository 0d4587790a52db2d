package io.tidemark.cli.consume;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.records.RecordPart;
import io.tidemark.common.admin.registry.TaggedPayload;
import java.io.PrintWriter;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Suggests {@code --decode} before the first value that seems to have a schema. */
final class DecodingHint implements RecordPrinter {

    private final RecordPrinter printer;
    private final PrintWriter err;
    private boolean isShown;

    DecodingHint(RecordPrinter printer, PrintWriter err) {
        this.printer = printer;
        this.err = err;
    }

    @Override
    public void print(ConsumerRecord<byte[], byte[]> record) throws CommandException {
        if (!isShown && TaggedPayload.of(record, RecordPart.VALUE).isPresent()) {
            isShown = true;
            err.println("These values seem to have a schema; --decode prints them as JSON");
        }
        printer.print(record);
    }
}
