package io.tidemark.cli.show;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;

/** Writes JSON objects, one per line, without characters that a terminal would interpret. */
public final class JsonLines {
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .characterEscapes(new UnsafeCharacterEscapes()).build();

    private final JsonGenerator generator;
    private final Writer out;

    public JsonLines(Writer out) {
        this.out = out;
        try {
            this.generator = FACTORY.createGenerator(out).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
                    .disable(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM).setRootValueSeparator(null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The generator that writes to the open line. */
    public JsonGenerator generator() {
        return generator;
    }

    /** Writes the fields of an object. */
    public interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    /** Writes an object on a line of its own. */
    public void line(Fields fields) {
        try {
            generator.writeStartObject();
            fields.write(generator);
            generator.writeEndObject();
            generator.flush();
            out.write('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
