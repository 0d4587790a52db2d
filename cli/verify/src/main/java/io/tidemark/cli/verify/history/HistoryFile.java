package io.tidemark.cli.verify.history;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.SharedJson;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the file of one process, line by line. Owned by one thread. */
final class HistoryFile implements AutoCloseable {
    /** How many operations of a process may run at the same time. */
    static final int MAX_RUNNING = 1_000_000;

    private final Path path;
    private final String name;
    private final JsonParser json;
    private final StepParser stepParser = new StepParser();
    private final Map<Integer, HistoryClient> clients = new HashMap<>();
    private final Map<Long, Operation> running = new LinkedHashMap<>();

    private HistoryLine line = new HistoryLine();
    private int lineNumber;
    private @Nullable Operation next;
    private boolean isBegin;

    HistoryFile(Path path) throws IOException {
        this.path = path;
        this.name = String.valueOf(path.getFileName());
        this.json = SharedJson.STREAMS.createParser(TextFile.open(path));
    }

    /**
     * Reads up to the next beginning or end of an operation.
     *
     * @param names the names of the clients of all files by their numbers; gets those on the way there
     * @return whether there is one
     */
    boolean advance(Map<Integer, String> names) throws IOException, CommandException {
        next = null;
        while (next == null && readLine()) {
            if (line.begin != HistoryLine.NONE)
                begin();
            else if (line.end != HistoryLine.NONE)
                end();
            else
                addClient(names);
        }
        return next != null;
    }

    /** The time of the event that {@link #advance} has found. */
    long nextAt() {
        return next == null ? Operation.NEVER : isBegin ? next.begunAt() : next.endedAt();
    }

    /** Passes on the event that {@link #advance} has found. */
    void visit(HistoryVisitor visitor) throws CommandException {
        if (next != null && isBegin)
            visitor.begun(next);
        else if (next != null)
            visitor.ended(next);
    }

    /** Returns the operations that have begun and not ended. */
    Collection<Operation> running() {
        return running.values();
    }

    /** Reads a line. Returns false at the end of the file, and at a last line of which a part is missing. */
    private boolean readLine() throws IOException, CommandException {
        long start = HistoryLine.NONE;
        try {
            JsonToken token = json.nextToken();
            if (token == null)
                return false;
            JsonLocation location = json.currentTokenLocation();
            start = location.getByteOffset();
            lineNumber = location.getLineNr();
            StepParser.expect(json, JsonToken.START_OBJECT);
            line = new HistoryLine();
            line.read(json, stepParser);
            return true;
        } catch (JsonProcessingException e) {
            if (start != HistoryLine.NONE && isLastAndTorn(start))
                return false;
            if (start == HistoryLine.NONE && e.getLocation() != null)
                lineNumber = e.getLocation().getLineNr();
            throw damaged(e.getOriginalMessage().lines().findFirst().orElse("no JSON"), e);
        }
    }

    /** A process that is killed within a write leaves a line without an end, and nothing after it. */
    private boolean isLastAndTorn(long lineStart) throws IOException {
        try (InputStream in = new BufferedInputStream(TextFile.open(path))) {
            in.skipNBytes(lineStart);
            for (int each = in.read(); each >= 0; each = in.read()) {
                if (each == '\n')
                    return false;
            }
            return true;
        }
    }

    /** Refuses a history in which two processes have clients of the same number. */
    private void addClient(Map<Integer, String> names) throws CommandException {
        if (line.clientName.isEmpty())
            throw damaged("neither a client nor an operation", null);
        HistoryClient client = new HistoryClient(line.clientName, line.clientNumber, line.isIdempotent,
                line.acks,
                line.isReadCommitted, line.group);
        if (clients.put(client.number(), client) != null)
            throw damaged("client " + client.number() + " is described again", null);
        String other = names.put(client.number(), client.name());
        if (other != null)
            throw new CommandException("The history cannot be checked: its clients " + other + " and "
                    + client.name() + " have the same number, " + client.number()
                    + "; give each run a directory of its own.");
    }

    private void begin() throws CommandException {
        HistoryClient client = clients.get(line.clientNumber);
        if (client == null)
            throw damaged("client " + line.clientNumber + " is not described", null);
        if (line.begin < 0 || line.begin >>> OperationId.NUMBER_BITS != 0)
            throw damaged(line.begin + " is not a number of an operation", null);
        if (running.size() == MAX_RUNNING)
            throw damaged("more than " + MAX_RUNNING + " operations run at the same time", null);
        next = new Operation(new OperationId(name, line.begin), client, named(OperationKind.class, line.kind),
                line.detail, line.at, Operation.NEVER, OperationResult.UNKNOWN, "", List.copyOf(line.steps));
        isBegin = true;
        if (running.put(line.begin, next) != null)
            throw damaged("operation " + line.begin + " begins again", null);
    }

    private void end() throws CommandException {
        Operation begun = running.remove(line.end);
        if (begun == null)
            throw damaged("operation " + line.end + " ends without a beginning", null);
        next = new Operation(begun.id(), begun.client(), begun.kind(), begun.detail(), begun.begunAt(),
                line.at,
                named(OperationResult.class, line.result), line.error, List.copyOf(line.steps));
        isBegin = false;
    }

    private <E extends Enum<E>> E named(Class<E> type, String text) throws CommandException {
        try {
            return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException unknown) {
            throw damaged("\"" + text + "\" is unknown", unknown);
        }
    }

    private CommandException damaged(String why, @Nullable Exception cause) {
        return new CommandException("The history cannot be checked: " + path + " is damaged in line "
                + lineNumber + " (" + why + ").", cause);
    }

    @Override
    public void close() throws IOException {
        json.close();
    }

    /** The fields of a line of a history, in whatever order they stand. Unknown fields are skipped. */
    private static final class HistoryLine {
        static final long NONE = -1;

        long begin = NONE;
        long end = NONE;
        long at;
        int clientNumber;
        String clientName = "";
        boolean isIdempotent;
        boolean isReadCommitted;
        int acks;
        String group = "";
        String kind = "";
        String detail = "";
        String result = "";
        String error = "";
        List<OperationStep> steps = List.of();

        /** Reads the fields of the object that has just begun. */
        void read(JsonParser json, StepParser stepParser) throws IOException {
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String field = json.currentName();
                json.nextToken();
                switch (field) {
                    case "begin" -> begin = json.getLongValue();
                    case "end" -> end = json.getLongValue();
                    case "at" -> at = json.getLongValue();
                    case "kind" -> kind = json.getText();
                    case "result" -> result = json.getText();
                    case "detail" -> detail = json.getText();
                    case "error" -> error = json.getText();
                    case "steps" -> steps = readSteps(json, stepParser);
                    default -> readClient(json, field);
                }
            }
        }

        private void readClient(JsonParser json, String field) throws IOException {
            switch (field) {
                case "client" -> {
                    if (json.currentToken() == JsonToken.VALUE_STRING)
                        clientName = json.getText();
                    else
                        clientNumber = json.getIntValue();
                }
                case "number" -> clientNumber = json.getIntValue();
                case "idempotent" -> isIdempotent = json.getBooleanValue();
                case "committed" -> isReadCommitted = json.getBooleanValue();
                case "acks" -> acks = json.getIntValue();
                case "group" -> group = json.getText();
                default -> json.skipChildren();
            }
        }

        private static List<OperationStep> readSteps(JsonParser json, StepParser stepParser)
                throws IOException {
            List<OperationStep> read = new ArrayList<>(1);
            StepParser.expect(json, JsonToken.START_ARRAY);
            while (json.nextToken() != JsonToken.END_ARRAY)
                read.add(stepParser.read(json));
            return read;
        }
    }
}
