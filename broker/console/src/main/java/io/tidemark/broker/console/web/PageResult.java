package io.tidemark.broker.console.web;

import java.nio.ByteBuffer;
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

    record Attachment(String fileName, String contentType, ByteBuffer content) implements PageResult {}
}
