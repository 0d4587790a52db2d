package io.tidemark.broker.console.web;

import io.tidemark.broker.console.web.PageResult.Attachment;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.PagePart;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.common.text.Printable;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the result of a call into its reply: a whole page for a browser, or a part for htmx. */
record PageRenderer(HttpCall call, ConsoleSetup setup, boolean hasSession) {
    private static final int MAX_NOTICE_CHARS = 300;

    HttpReply reply(PageResult result) {
        return switch (result) {
            case FullPage page -> Replies.html(200,
                    isFromHtmx() ? page.view() : layout(page.section(), page.title(), page.view()));
            case PagePart(View view) -> Replies.html(200, view);
            case SeeOther(Href target, String notice) when isFromHtmx() -> Replies.of(200,
                    Map.of("HX-Redirect", target.url(), "Tidemark-Notice",
                            Href.encode(Printable.of(notice, MAX_NOTICE_CHARS))),
                    ByteBuffer.allocate(0));
            case SeeOther other -> Replies.redirect(other.target().url());
            case Attachment file ->
                Replies.of(200, Map.of("Content-Type", file.contentType(), "Content-Disposition",
                        "attachment; filename*=UTF-8''" + Href.encode(file.fileName())), file.content());
        };
    }

    /** An open page keeps what was typed into it, and {@code console.js} adds the message. */
    HttpReply failure(PageFailure failure) {
        return isFromHtmx() ? Replies.text(failure.status(), failure.message())
                : Replies.html(failure.status(), layout(null, failure.title(), failure));
    }

    private View layout(@Nullable MenuItem section, String title, View view) {
        return new PageLayout(section, title, view, call.caller().principal().getName(), setup.nodeId(),
                setup.isReadOnly(), hasSession, PageRight.missingClasses(call));
    }

    private boolean isFromHtmx() {
        return call.headers().containsKey("hx-request");
    }
}
