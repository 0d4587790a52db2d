package io.tidemark.testing.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Comments say what code does in the field's terms: code receives a call or a response, nobody tells it anything. */
class CommentsTest {
    /** A string, a text block, a character, or, as group 1, a comment. */
    private static final Pattern TOKEN = Pattern.compile("\"\"\"(?s:.*?)\"\"\"|\"(?:\\\\.|[^\"\\\\\\n])*\""
            + "|'(?:\\\\.|[^'\\\\\\n])*'|(//[^\\n]*|/\\*(?s:.*?)\\*/)");

    private static final Pattern PERSONIFIED = Pattern
            .compile("\\b(whoever|whomever|hears?|(is|are) told|says nothing|comes of it|what became of)\\b");

    @Test
    void commentsDoNotPersonifyCode() throws IOException {
        List<String> found = new ArrayList<>();
        for (SourceFile file : SourceTree.javaFiles()) {
            Matcher token = TOKEN.matcher(file.text());
            while (token.find()) {
                if (token.group(1) == null)
                    continue;
                Matcher phrase = PERSONIFIED.matcher(token.group(1));
                while (phrase.find())
                    found.add(file.at(token.start(1) + phrase.start()) + ": " + phrase.group());
            }
        }
        assertThat(found).as("say what the code does, with an active verb").isEmpty();
    }
}
