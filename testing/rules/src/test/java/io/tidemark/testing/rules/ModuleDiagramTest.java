package io.tidemark.testing.rules;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the diagram on the architecture page with the POMs. It leaves out arrows that follow from others. */
class ModuleDiagramTest {
    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>(tidemark-[a-z-]+)</artifactId>");

    /** The artifacts that each artifact names. */
    private final Map<String, List<String>> dependencies = new HashMap<>();
    private final Map<String, String> folders = new HashMap<>();

    @Test
    void theDiagramShowsTheDependenciesOfTheProduct() throws IOException {
        SourceTree.files().stream().filter(file -> file.path().matches("(?!testing/)[a-z]+/[a-z]+/pom.xml"))
                .forEach(this::read);
        List<String> arrows = new ArrayList<>();
        dependencies.forEach((from, all) -> all.stream()
                .filter(to -> all.stream().noneMatch(other -> reaches(other, to)))
                .forEach(to -> arrows.add(folders.get(from) + " --> " + folders.get(to))));

        assertThat(drawnArrows()).isNotEmpty().containsExactlyInAnyOrderElementsOf(arrows);
    }

    /** The dependencies of tests are in a profile. */
    private void read(SourceFile pom) {
        List<String> artifacts = ARTIFACT.matcher(pom.text().split("<profiles>")[0]).results()
                .map(each -> each.group(1)).toList();
        folders.put(artifacts.getFirst(), pom.folder());
        dependencies.put(artifacts.getFirst(), artifacts.subList(1, artifacts.size()));
    }

    private boolean reaches(String from, String to) {
        return requireNonNull(dependencies.get(from)).stream()
                .anyMatch(each -> each.equals(to) || reaches(each, to));
    }

    private static List<String> drawnArrows() throws IOException {
        List<String> arrows = new ArrayList<>();
        String page = Files.readString(SourceTree.ROOT.resolve("docs/internals/architecture.md"));
        for (String line : page.split("```mermaid")[1].split("```")[0].lines().toList()) {
            String[] layers = line.strip().split(" --> ");
            for (int i = 1; i < layers.length; i++) {
                for (String from : layers[i - 1].split(" & ")) {
                    for (String to : layers[i].split(" & "))
                        arrows.add(from + " --> " + to);
                }
            }
        }
        return arrows;
    }
}
