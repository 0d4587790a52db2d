package io.tidemark.cli.show;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Collection;
import java.util.stream.Collectors;

/** Shows the ids of brokers, such as a partition's replicas. */
public final class BrokerIdList {
    private BrokerIdList() {}

    /** The ids with commas between. */
    public static String text(Collection<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    /** Writes the ids as a field with an array. */
    public static void write(JsonGenerator json, String name, Collection<Integer> ids) throws IOException {
        json.writeArrayFieldStart(name);
        for (int id : ids)
            json.writeNumber(id);
        json.writeEndArray();
    }
}
