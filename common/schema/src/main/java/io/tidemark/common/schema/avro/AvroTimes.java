package io.tidemark.common.schema.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import org.apache.avro.Schema;

/** The logical types of int and long, which are dates, times and timestamps, as text of ISO 8601. */
final class AvroTimes {

    private AvroTimes() {}

    /** Returns the text for a number, or the number if it has no logical type or is outside its range. */
    static JsonNode toJson(Schema type, long number) {
        if (type.getLogicalType() == null)
            return JsonNodeFactory.instance.numberNode(number);
        String name = type.getLogicalType().getName();
        OffsetDateTime time = Instant.EPOCH.plus(number, unit(name)).atOffset(ZoneOffset.UTC);
        if (name.startsWith("time-") && !time.toLocalDate().equals(LocalDate.EPOCH))
            return JsonNodeFactory.instance.numberNode(number);
        return TextNode.valueOf(format(name).format(time));
    }

    /** Returns the number for a text. It refuses to round. */
    static long fromJson(Schema type, JsonNode text) {
        String name = type.getLogicalType().getName();
        try {
            Instant time = parse(name, text.asText());
            long number = Duration.between(Instant.EPOCH, time).dividedBy(unit(name).getDuration());
            if (!Instant.EPOCH.plus(number, unit(name)).equals(time))
                throw AvroMismatch.expected("at most the precision of " + name, text);
            return type.getType() == Schema.Type.INT ? Math.toIntExact(number) : number;
        } catch (DateTimeException | ArithmeticException e) {
            throw AvroMismatch.expected("a " + name + " such as " + toJson(type, 0), text);
        }
    }

    private static Instant parse(String name, String text) {
        return switch (name) {
            case "date" -> LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC);
            case "time-millis", "time-micros" ->
                LocalTime.parse(text).atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC);
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" ->
                OffsetDateTime.parse(text).toInstant();
            default -> LocalDateTime.parse(text).toInstant(ZoneOffset.UTC);
        };
    }

    private static DateTimeFormatter format(String name) {
        return switch (name) {
            case "date" -> DateTimeFormatter.ISO_LOCAL_DATE;
            case "time-millis", "time-micros" -> DateTimeFormatter.ISO_LOCAL_TIME;
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> DateTimeFormatter.ISO_INSTANT;
            default -> DateTimeFormatter.ISO_LOCAL_DATE_TIME;
        };
    }

    private static ChronoUnit unit(String name) {
        return switch (name.substring(name.lastIndexOf('-') + 1)) {
            case "millis" -> ChronoUnit.MILLIS;
            case "micros" -> ChronoUnit.MICROS;
            case "nanos" -> ChronoUnit.NANOS;
            default -> ChronoUnit.DAYS;
        };
    }
}
