package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The links between the project's pages lead to files and headings that exist. */
class LinksTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)\\s#]*)(?:#([^)\\s]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    @Test
    void linksLeadSomewhere() throws IOException {
        List<String> broken = new ArrayList<>();
        for (SourceFile page : SourceTree.files()) {
            if (!page.path().endsWith(".md"))
                continue;
            Matcher link = LINK.matcher(withoutCode(page.text()));
            while (link.find()) {
                if (!exists(page, link.group(1), link.group(2)))
                    broken.add(page.path() + ": " + link.group());
            }
        }
        assertThat(broken).isEmpty();
    }

    private static boolean exists(SourceFile page, String file, String heading) throws IOException {
        Path target = file.isEmpty() ? SourceTree.ROOT.resolve(page.path())
                : SourceTree.ROOT.resolve(page.folder()).resolve(file);
        if (heading == null || !target.toString().endsWith(".md"))
            return Files.exists(target);
        return Files.exists(target) && anchors(Files.readString(target)).contains(heading);
    }

    /** The anchors that a page's headings get where Markdown is shown. */
    private static Set<String> anchors(String page) {
        return HEADING.matcher(withoutCode(page)).results()
                .map(each -> each.group(1).strip().toLowerCase(Locale.ROOT).replaceAll("[^\\w\\- ]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    private static String withoutCode(String page) {
        return CODE.matcher(page).replaceAll("");
    }
}
