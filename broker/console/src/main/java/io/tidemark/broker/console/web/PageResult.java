package io.tidemark.broker.console.web;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What a handler returns. */
public sealed interface PageResult {
    /** A view within the layout. As the result of a form, such as a preview, it replaces the content of the open page. */
    record FullPage(MenuItem section, String title, View view) implements PageResult {}

    /** A view alone, which htmx puts into the open page. */
    record PagePart(View view) implements PageResult {}

    /** Leads to a page after a change, where the notice is shown once. */
    record SeeOther(Href target, String notice) implements PageResult {
        /** Returns the same with warnings after the notice. */
        public SeeOther warning(List<String> sentences) {
            return sentences.isEmpty() ? this
                    : new SeeOther(target, notice + ". Warning: " + String.join(" ", sentences));
        }
    }

    record Attachment(String fileName, String contentType, ByteBuffer content) implements PageResult {
        /** Returns a file of CSV or of JSON lines; the name gets its extension. */
        public static Attachment ofRows(String name, boolean isCsv, String text) {
            return new Attachment(name + (isCsv ? ".csv" : ".jsonl"),
                    isCsv ? "text/csv; charset=utf-8" : "application/jsonl",
                    ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        }
    }
}
