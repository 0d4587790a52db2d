package io.tidemark.broker.rest.write;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.http.BodyParts;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The streaming mode of Confluent's v3: cuts a body after its records, and gives each record one line of the reply. The
 * records that have arrived together are one write. An invalid record fails its write before anything is sent, so that
 * write is halved until the record fails alone. Owned by the listener's event loop.
 */
public final class V3Stream implements BodyParts {
    private static final int MAX_PART_RECORDS = 1_000;
    /** A part ends with the record that reaches this size. */
    private static final int PART_BYTES = 256 << 10;
    /** A single record can cause these for a whole write. */
    private static final Set<Integer> INVALID = Set.of(400, 404, 413, 422);
    /** After malformed JSON, nothing tells where the next record begins. */
    private static final int MALFORMED = 400;
    /** These errors would be the same for each further record: no login, right or topic, or a wrong URL or type. */
    private static final List<String> FATAL = List.of("401", "40301", "404", "40401", "415");
    /** The whitespace of JSON, and the bytes of a byte-order mark. */
    private static final String BLANKS = " \t\r\n\u00EF\u00BB\u00BF";
    private static final String LINE_END = "\r\n";

    private int maxRecords = MAX_PART_RECORDS;
    /** The records of the latest part. */
    private int records;
    /** Whether the latest part has something that is no complete object. */
    private boolean isBroken;
    /** The scan of an incomplete record continues at this index, with the three fields after it. */
    private int position;
    private int depth;
    private boolean isInString;
    private boolean isEscaped;

    /**
     * Returns the stream of a request that may be one. The idempotency key of a request stands for its whole body, and a
     * compressed body cannot be cut.
     */
    public static Optional<BodyParts> of(RequestHead head) {
        boolean isStream = head.method().equals("POST") && head.path().getLast().equals("records")
                && List.of("v3", "kafka").contains(head.path().getFirst()) && !head.isCompressed()
                && !head.headers().containsKey("idempotency-key");
        return isStream ? Optional.of(new V3Stream()) : Optional.empty();
    }

    @Override
    public int next(ByteBuffer input, boolean isLast) {
        int end = 0;
        records = 0;
        while (position < input.remaining() && !isBroken && records < maxRecords && end < PART_BYTES) {
            if (endsRecord(input.get(input.position() + position++))) {
                records++;
                end = position;
            }
        }
        if (records > 0) {
            isBroken = false;
        } else if (isBroken || (isLast && depth > 0)) {
            isBroken = true;
            records = 1;
            end = position;
        } else {
            return 0;
        }
        position = 0;
        depth = 0;
        isInString = false;
        isEscaped = false;
        return end;
    }

    /** Only counts braces outside of strings. The write checks the grammar. */
    private boolean endsRecord(byte next) {
        if (isInString) {
            isInString = isEscaped || next != '"';
            isEscaped = !isEscaped && next == '\\';
            // A record that was cut off inside a string would otherwise swallow the following lines.
            isBroken = next == '\n';
        } else if (next == '{') {
            depth++;
        } else if (depth == 0) {
            isBroken = BLANKS.indexOf(Byte.toUnsignedInt(next)) < 0;
        } else if (next == '}') {
            return --depth == 0;
        } else {
            isInString = next == '"';
        }
        return false;
    }

    @Override
    public Optional<PartAnswer> answer(HttpReply reply) {
        List<String> lines = UTF_8.decode(reply.body().duplicate()).toString().lines().toList();
        boolean hasFailedWhole = lines.size() < records;
        boolean isFatal = FATAL.stream()
                .anyMatch(code -> lines.getFirst().startsWith("{\"error_code\":" + code + ","));
        if (hasFailedWhole && !isFatal && INVALID.contains(reply.status())) {
            maxRecords = records / 2;
            return Optional.empty();
        }
        maxRecords = Math.min(2 * maxRecords, MAX_PART_RECORDS);
        String answer = (String.join(LINE_END, lines) + LINE_END).repeat(hasFailedWhole ? records : 1);
        return Optional
                .of(new PartAnswer(UTF_8.encode(answer), isFatal || isBroken || reply.status() == MALFORMED));
    }
}
