package io.tidemark.cli;

import io.tidemark.common.access.AclNames;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.admin.text.Durations;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the values of options. What a parser refuses is a usage error with the parser's message. */
public final class Converters {
    private Converters() {}

    public interface Parser<T> extends ITypeConverter<T> {
        T parse(String text) throws CommandException;

        @Override
        default T convert(String text) {
            try {
                return parse(text);
            } catch (CommandException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }

    public static final class ToDuration implements Parser<Duration> {
        @Override
        public Duration parse(String text) throws CommandException {
            return Durations.parse(text);
        }
    }

    public static final class ToSize implements Parser<Long> {
        @Override
        public Long parse(String text) throws CommandException {
            return DataSize.parse(text);
        }
    }

    public static final class ToPosition implements Parser<Position> {
        @Override
        public Position parse(String text) throws CommandException {
            return Position.parse(text, SystemClock.INSTANCE);
        }
    }

    /**
     * Converts the name that Kafka's tools have for an operation, such as DescribeConfigs, in any case and also with
     * hyphens or underscores between its words. Iterates over the names, which the shell completes.
     */
    public static final class ToOperation implements Parser<AclOperation>, Iterable<String> {
        private static final Set<AclOperation> NAMED = EnumSet
                .complementOf(EnumSet.of(AclOperation.UNKNOWN, AclOperation.ANY));

        @Override
        public AclOperation parse(String text) throws CommandException {
            String plain = text.replaceAll("[-_]", "");
            return NAMED.stream().filter(operation -> AclNames.of(operation).equalsIgnoreCase(plain))
                    .findFirst()
                    .orElseThrow(() -> new CommandException(
                            "There is no operation '" + text + "', but these: " + String.join(", ", this)));
        }

        @Override
        public Iterator<String> iterator() {
            return NAMED.stream().map(AclNames::of).iterator();
        }
    }

    /** Converts a positive number, or {@code latest}. */
    public static final class ToSchemaVersion implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (text.equalsIgnoreCase("latest"))
                return VersionName.LATEST;
            if (!text.matches("[1-9]\\d{0,8}"))
                throw new TypeConversionException(
                        "'" + text + "' is neither a number from 1 on nor 'latest'");
            return Integer.valueOf(text);
        }
    }
}
