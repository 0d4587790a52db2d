package io.tidemark.broker.console.mirrors;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.mirror.MirrorClient;
import io.tidemark.common.admin.mirror.MirrorReport;
import io.tidemark.common.admin.mirror.MirrorReport.CopyLine;
import io.tidemark.common.admin.mirror.MirrorView;
import java.util.Comparator;
import java.util.List;

/** Lists, shows, pauses and resumes mirrors. */
public final class MirrorPages {
    public record MirrorList(Paged<MirrorReport> mirrors) implements View {}

    public record MirrorDetails(MirrorReport mirror, Paged<CopyLine> partitions) implements View {}

    public record PauseMirrorForm(String name, boolean isPaused) implements View {}

    private MirrorPages() {}

    public static void addTo(Routes routes) {
        routes.page("mirrors", MirrorPages::list);
        routes.page("mirror", MirrorPages::details);
        routes.page("mirror-pause", MirrorPages::form);
        routes.action("mirror-pause", visit -> setPaused(visit, true));
        routes.action("mirror-resume", visit -> setPaused(visit, false));
    }

    private static PageResult list(Visit visit) throws CommandException {
        List<MirrorReport> mirrors = MirrorClient.of(visit.cluster()).list("").stream().map(MirrorReport::of)
                .toList();
        return new FullPage(MenuItem.MIRRORS, "Mirrors", new MirrorList(Paged.of(visit, mirrors)));
    }

    private static PageResult details(Visit visit) throws CommandException {
        MirrorReport mirror = MirrorReport.of(describe(visit));
        List<CopyLine> troubledFirst = mirror.partitions().stream()
                .sorted(Comparator.comparing(each -> each.problem().isEmpty())).toList();
        return new FullPage(MenuItem.MIRRORS, mirror.name(),
                new MirrorDetails(mirror, Paged.of(visit, troubledFirst)));
    }

    private static PageResult form(Visit visit) throws CommandException {
        MirrorReport mirror = MirrorReport.of(describe(visit));
        return new FullPage(MenuItem.MIRRORS, mirror.name(),
                new PauseMirrorForm(mirror.name(), mirror.state().equals("paused")));
    }

    private static PageResult setPaused(Visit visit, boolean isPaused) throws CommandException {
        String name = visit.require("name");
        describe(visit).requirePromotable("");
        MirrorClient.of(visit.cluster()).setPaused(name, isPaused);
        return new SeeOther(Href.to("mirror").with("name", name), (isPaused ? "Paused " : "Resumed ") + name);
    }

    private static MirrorView describe(Visit visit) throws CommandException {
        return MirrorClient.of(visit.cluster()).describe(visit.require("name"), "");
    }
}
