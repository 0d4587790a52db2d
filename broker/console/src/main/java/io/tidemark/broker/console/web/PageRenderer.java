package io.tidemark.broker.console.web;

import io.tidemark.broker.console.web.PageResult.Attachment;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.PagePart;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.text.Printable;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Turns the result of a call into its reply: a whole page for a browser, or a part for htmx. */
record PageRenderer(HttpCall call, ConsoleSetup setup, boolean hasSession) {
    private static final int MAX_NOTICE_CHARS = 300;

    HttpReply reply(PageResult result, Visit visit) {
        return switch (result) {
            case FullPage page -> Replies.html(200,
                    isFromHtmx() ? page.view()
                            : layout(page.section(), page.title(), page.view(), absentTabs(page, visit)));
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
                : Replies.html(failure.status(), layout(null, failure.title(), failure, ""));
    }

    /** Returns the class that hides the tab of schedules, as those of a {@link PageRight} hide a link. */
    private static String absentTabs(FullPage page, Visit visit) {
        String topic = visit.text(visit.flag("name") ? "name" : "topic");
        return page.section() != MenuItem.TOPICS || topic.isEmpty()
                || ResourceSettings.ofTopicIfPermitted(visit.cluster(), topic).isTrue("scheduler.enable") ? ""
                        : " lacks-schedules";
    }

    private View layout(@Nullable MenuItem section, String title, View view, String absentTabs) {
        return new PageLayout(section, title, view, call.caller().principal().getName(), setup.nodeId(),
                setup.isReadOnly(), hasSession, PageRight.missingClasses(call) + absentTabs);
    }

    private boolean isFromHtmx() {
        return call.headers().containsKey("hx-request");
    }
}
