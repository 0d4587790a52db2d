package io.tidemark.broker.console.audit;

import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.Attachment;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.audit.AuditAnswer;
import io.tidemark.common.admin.audit.AuditQuestion;
import io.tidemark.common.admin.audit.AuditTrail;
import io.tidemark.common.admin.audit.EventCategory;
import io.tidemark.common.admin.text.Csv;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Asks the audit trail, and exports the answer. The question is in the URL, so that it can be passed on. */
public final class AuditPages {
    private static final String TITLE = "Audit trail";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** A page and a file are built in the broker's heap. */
    private static final int MAX_CHARS = 2 << 20;
    private static final AuditTrail.Bounds OF_PAGE = new AuditTrail.Bounds(100, MAX_CHARS, TIMEOUT);
    private static final AuditTrail.Bounds OF_FILE = new AuditTrail.Bounds(5_000, MAX_CHARS, TIMEOUT);

    public record AuditEvents(Href here, AuditAnswer answer) implements View {
        public String parameter(String name) {
            return here.parameters().getOrDefault(name, "");
        }

        public Href export() {
            return new Href("audit-export", here.parameters());
        }

        /** Returns nothing if the page is full of the events of one millisecond, since it would lead to itself. */
        public Optional<Href> older() {
            return answer.cutAt().filter(cut -> cut.isBefore(answer.events().getFirst().event().time()))
                    .map(each -> here.with("until", each));
        }
    }

    public record AuditOff() implements View {}

    private AuditPages() {}

    public static void addTo(Routes routes) {
        routes.page("audit", AuditPages::page);
        routes.page("audit-export", AuditPages::export);
    }

    private static PageResult page(Visit visit) throws CommandException {
        Optional<AuditTrail> trail = AuditTrail.open(visit.cluster());
        return new FullPage(MenuItem.AUDIT, TITLE, trail.isEmpty() ? new AuditOff()
                : new AuditEvents(visit.here(), trail.get().ask(question(visit), OF_PAGE, Formats::time)));
    }

    /** A file that may lack events says so in its name. */
    private static PageResult export(Visit visit) throws CommandException {
        AuditAnswer answer = AuditTrail.open(visit.cluster())
                .orElseThrow(() -> new CommandException(AuditTrail.OFF))
                .ask(question(visit), OF_FILE, Formats::time);
        boolean isCsv = visit.text("as").equals("csv");
        StringWriter file = new StringWriter();
        if (isCsv)
            answer.writeCsv(new PrintWriter(file.append(Csv.BYTE_ORDER_MARK)));
        else
            answer.writeJson(new PrintWriter(file));
        return Attachment.ofRows(answer.isComplete() ? "audit" : "audit-incomplete", isCsv, file.toString());
    }

    private static AuditQuestion question(Visit visit) throws CommandException {
        return new AuditQuestion(
                visit.flag("events") ? Set.of(visit.choice("events", EnumSet.allOf(EventCategory.class)))
                        : Set.of(),
                visit.text("topic").strip(), visit.text("group"), visit.text("subject"),
                visit.text("user").strip(),
                visit.text("about-user").strip(), visit.text("text"),
                AuditQuestion.Period.of(visit.position("since").orElse(null),
                        visit.position("until").orElse(null)));
    }
}
