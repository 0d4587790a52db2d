package io.tidemark.deploy.helm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** The objects of a release named "tidemark" in the namespace "shop". */
record RenderedChart(List<JsonNode> objects) {
    static final Path CHART = Path.of(System.getProperty("tidemark.root", "../.."), "deploy/helm/tidemark");

    /** The result of a program, with stdout and stderr together. */
    record ProgramExit(int code, String output) {
        String successfulOutput() {
            assertThat(code).as(output).isZero();
            return output;
        }
    }

    static boolean hasHelm() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "helm")));
    }

    /** Renders {@code ci/VARIANT-values.yaml}, with more options of Helm. */
    static RenderedChart of(String variant, String... options) throws Exception {
        String output = helm("template tidemark", variant, options).successfulOutput();
        List<JsonNode> objects = new ArrayList<>();
        ObjectMapper json = new ObjectMapper();
        // Helm's notices come before the first document.
        new Yaml().loadAll(output.substring(output.indexOf("---\n")))
                .forEach(each -> objects.add(json.valueToTree(each)));
        return new RenderedChart(objects);
    }

    static ProgramExit helm(String command, String variant, String... options) throws Exception {
        List<String> words = new ArrayList<>(List.of(("helm " + command).split(" ")));
        words.addAll(List.of(CHART.toString(), "--namespace=shop", "--kube-version=1.34.0",
                "--values=" + CHART.resolve("ci/" + variant + "-values.yaml")));
        words.addAll(List.of(options));
        return run(words, Map.of());
    }

    /** Runs bash with a {@code tidemark} on the PATH whose script is {@code fake}. */
    static ProgramExit bash(Path directory, String fake, Map<String, String> variables, String... arguments)
            throws Exception {
        Files.setPosixFilePermissions(Files.writeString(directory.resolve("tidemark"), "#!/bin/sh\n" + fake),
                PosixFilePermissions.fromString("rwx------"));
        Map<String, String> all = new HashMap<>(variables);
        all.put("PATH", directory + File.pathSeparator + System.getenv("PATH"));
        return run(Stream.concat(Stream.of("bash"), Stream.of(arguments)).toList(), all);
    }

    private static ProgramExit run(List<String> command, Map<String, String> variables) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH", "HOME"));
        builder.environment().putAll(variables);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new ProgramExit(process.waitFor(), output);
    }

    /** The variables of a StatefulSet's or Job's container; those that Kubernetes fills in are empty. */
    static Map<String, String> variables(JsonNode workload) {
        Map<String, String> variables = new HashMap<>();
        workload.requiredAt("/spec/template/spec/containers/0/env")
                .forEach(each -> variables.put(each.path("name").asText(), each.path("value").asText()));
        return variables;
    }

    List<JsonNode> all(String kind) {
        return objects.stream().filter(each -> each.path("kind").asText().equals(kind)).toList();
    }

    JsonNode get(String kind, String name) {
        return all(kind).stream().filter(each -> each.at("/metadata/name").asText().equals(name)).findFirst()
                .orElseThrow();
    }

    /** Writes the files of all ConfigMaps. */
    void mount(Path directory) throws IOException {
        for (JsonNode configMap : all("ConfigMap")) {
            for (Map.Entry<String, JsonNode> file : configMap.path("data").properties())
                Files.writeString(directory.resolve(file.getKey()), file.getValue().asText());
        }
    }
}
