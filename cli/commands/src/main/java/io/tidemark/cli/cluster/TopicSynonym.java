package io.tidemark.cli.cluster;

import io.tidemark.cli.Synonym;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Lets a command whose first parameter is a topic accept it as {@code --topic} too, as similar tools do. */
public final class TopicSynonym {
    @Option(names = {"-t",
        "--topic"}, hidden = true, description = Synonym.PARAMETER, preprocessor = Synonym.class)
    @Nullable
    String topic;
}
